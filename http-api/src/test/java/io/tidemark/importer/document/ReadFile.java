package io.tidemark.importer.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.api.file.SkippedRows;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.json.ApiJson;
import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.FileContent;
import io.tidemark.importer.table.FileLimits;
import io.tidemark.importer.table.TableFile;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The documents of a file, and what the reader found. */
record ReadFile(List<DocumentRow> rows, FileFindings findings) {

  static final String PLAIN = "{\"kind\":\"sequence\"}";
  static final String YEARLY =
      "{\"kind\":\"sequence\",\"template\":\"F{date:yyyy}-{seq:3}\",\"reset\":\"yearly\"}";

  /**
   * @param options such as {@code column id=No}
   */
  static ReadFile of(String rule, byte[] bytes, String... options) throws IOException {
    return of(new FileFindings(), rule, bytes, options);
  }

  static ReadFile compared(String text) throws IOException {
    return of(FileFindings.ofComparison(), PLAIN, text.getBytes(UTF_8));
  }

  static ReadFile duringAHold(String text) throws IOException {
    FileFindings findings = new FileFindings();
    findings.noteHold();
    return of(findings, PLAIN, text.getBytes(UTF_8));
  }

  private static ReadFile of(FileFindings findings, String rule, byte[] bytes, String... options)
      throws IOException {
    FileOptions parsed = FileOptions.NONE;
    for (String option : options) {
      String[] parts = option.split(" ", 2);
      parsed = parsed.with(parts[0], parts[1]);
    }
    FileLimits limits = new FileLimits(1_000, 1 << 20, 4 << 20, 1 << 20, "split it", () -> {});
    IdFormat ids = IdFormat.of(ApiJson.MAPPER.readValue(rule, Namespace.class));
    ReadFile read = new ReadFile(new ArrayList<>(), findings);
    try (TableFile file =
        TableFile.open(new FileContent.InMemory(bytes), parsed.encoding(), limits)) {
      DocumentFile.of(file, parsed, ids, limits, LocalDate.of(2026, 12, 20), read.findings)
          .read(read.rows::add);
    }
    return read;
  }

  static ReadFile of(String rule, String text, String... options) throws IOException {
    return of(rule, text.getBytes(UTF_8), options);
  }

  List<RowProblem> problems() {
    return findings.problems();
  }

  List<String> warnings() {
    return findings.warnings();
  }

  /** Returns the ID, ref, date and state of each document of a file without problems. */
  List<String> documents() {
    assertEquals(List.of(), problems());
    return rows.stream()
        .map(row -> Cells.oneLine(String.join(" ", row.texts().subList(0, 4))))
        .toList();
  }

  Map<String, Integer> skipped() {
    return findings.skipped().stream()
        .collect(Collectors.toMap(SkippedRows::reason, SkippedRows::count));
  }

  List<String> remedies() {
    return findings.remedies().stream().map(each -> each.name() + " " + each.value()).toList();
  }
}
