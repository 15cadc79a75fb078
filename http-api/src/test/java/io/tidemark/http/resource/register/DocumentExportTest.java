package io.tidemark.http.resource.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.register.ListedDocument;
import io.tidemark.http.csv.CsvFormat;
import io.tidemark.http.csv.CsvTable;
import io.tidemark.node.register.document.DocumentService.Document;
import io.tidemark.node.register.document.DocumentService.Page;
import io.tidemark.node.register.document.DocumentService.State;
import io.tidemark.node.service.DocumentDate;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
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

  @Test
  void emptyPagesInTheMiddleDoNotEndAnExport() throws IOException {
    List<Page> pages =
        List.of(
            page(0, 100, "1"),
            page(100, 100, "2"),
            page(100, 101, "3"),
            page(101, 101, "4"),
            page(101, 101, "5"),
            page(101, 200, null));
    try (InputStream export =
        new DocumentExport(
            CsvTable.documents(CsvFormat.PLAIN),
            pages.getFirst(),
            token -> pages.get(Integer.parseInt(token.orElseThrow())),
            () -> 0)) {
      assertEquals(
          IntStream.range(0, 200)
              .mapToObj(id -> id + ",r,,,,2026-12-18,issued,1970-01-01T00:00:00Z,,,,,")
              .toList(),
          new String(export.readAllBytes(), StandardCharsets.UTF_8).lines().skip(1).toList());
    }
  }

  private static Page page(int first, int end, @Nullable String nextToken) {
    return new Page(
        IntStream.range(first, end).mapToObj(DocumentExportTest::document).toList(),
        Optional.ofNullable(nextToken));
  }

  private static Document document(int id) {
    return new Document(
        Integer.toString(id),
        OptionalLong.of(id),
        "r",
        "",
        "",
        "",
        DocumentDate.parse("2026-12-18").orElseThrow(),
        State.ISSUED,
        Instant.EPOCH,
        "",
        null,
        null,
        List.of());
  }

  private Page emptyPageAfterASecond() {
    return new Page(List.of(), ++seconds < 2_400 ? Optional.of("more") : Optional.empty());
  }
}
