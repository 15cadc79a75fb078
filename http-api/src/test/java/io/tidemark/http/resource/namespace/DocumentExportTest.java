package io.tidemark.http.resource.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.id.ListedDocument;
import io.tidemark.http.csv.CsvFormat;
import io.tidemark.http.csv.CsvTable;
import io.tidemark.node.document.DocumentService.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DocumentExportTest {

  private long seconds;

  @Test
  void aFilterThatMatchesNothingForFortyMinutesIsNeverSilentForOne() throws IOException {
    CsvTable<ListedDocument> table = CsvTable.documents(CsvFormat.PLAIN);
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    byte[] buffer = new byte[8_192];
    try (InputStream export =
        new DocumentExport(
            table,
            emptyPageAfterASecond(),
            _ -> emptyPageAfterASecond(),
            () -> Duration.ofSeconds(seconds).toNanos())) {
      long lastRead = 0;
      for (int count = export.read(buffer); count >= 0; count = export.read(buffer)) {
        assertTrue(count > 0 && seconds - lastRead < 60, "silent after " + lastRead + " s");
        lastRead = seconds;
        received.write(buffer, 0, count);
      }
    }
    assertEquals(2_400, seconds);
    assertEquals(table.header(), received.toString(StandardCharsets.UTF_8));
  }

  private Page emptyPageAfterASecond() {
    return new Page(List.of(), ++seconds < 2_400 ? Optional.of("more") : Optional.empty());
  }
}
