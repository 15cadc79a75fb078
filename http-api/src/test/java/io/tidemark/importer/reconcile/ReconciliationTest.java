package io.tidemark.importer.reconcile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.http.api.file.Discrepancy;
import io.tidemark.http.api.file.ReconciliationReport;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.api.register.ImportRequest;
import io.tidemark.http.api.register.ListedDocument;
import io.tidemark.http.json.ApiJson;
import io.tidemark.importer.RegisterAccess;
import io.tidemark.importer.document.FileOptions;
import io.tidemark.importer.table.FileContent;
import io.tidemark.importer.table.FileLimits;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ReconciliationTest {

  private static final ComparedRange ALL = new ComparedRange(null, null, null, null);

  private final List<ListedDocument> documents = new ArrayList<>();
  private String rule = "{\"kind\":\"sequence\"}";

  private final RegisterAccess register =
      new RegisterAccess() {
        @Override
        public Namespace namespace() {
          return ApiJson.MAPPER.readValue(rule, Namespace.class);
        }

        @Override
        public BatchOutcome importBatch(ImportRequest request) {
          throw new AssertionError("a reconciliation only reads");
        }

        @Override
        public void list(
            @Nullable String period, @Nullable String series, Consumer<ListedDocument> each) {
          documents.forEach(each);
        }
      };

  private void issue(Object id, String date) {
    documents.add(
        ApiJson.MAPPER.convertValue(
            Map.of("id", id.toString(), "date", date, "state", "issued"), ListedDocument.class));
  }

  private Reconciliation open(String file, int rowsInMemoryMax) {
    return new Reconciliation(
        register,
        new FileContent.InMemory(file.getBytes(UTF_8)),
        FileLimits.ofProcess(10_000, 1 << 20, "", () -> {}),
        new Reconciliation.Capacity(rowsInMemoryMax, 10_000));
  }

  /** Returns the number of matches, and the IDs of the three lists. */
  private List<Object> reconcile(String file, ComparedRange range, int rowsInMemoryMax)
      throws IOException {
    try (Reconciliation reconciliation = open(file, rowsInMemoryMax)) {
      ReconciliationReport report = reconciliation.run(FileOptions.NONE, range);
      assertEquals(List.of(), report.problems());
      return List.of(
          report.matching(),
          ids(report.onlyHere()),
          ids(report.onlyInFile()),
          ids(report.differing()));
    }
  }

  private static List<String> ids(Collection<Discrepancy> list) {
    return list.stream().map(Discrepancy::id).toList();
  }

  private static List<String> everyFourth(int first) {
    return IntStream.range(0, 1_100).mapToObj(i -> Integer.toString(first + 4 * i)).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 10_000})
  void shuffledRowsGiveTheSameListsOnDiskAndInMemory(int rowsInMemoryMax) throws Exception {
    List<String> rows = new ArrayList<>();
    for (int id = 0; id < 4_400; id += 4) {
      IntStream.of(id, id + 1, id + 3).forEach(each -> issue(each, "2026-03-01"));
      rows.addAll(List.of(id + ",paid", "0" + id + ",", (id + 2) + ",paid", (id + 3) + ",void"));
    }
    Collections.shuffle(rows, new Random(52));

    assertEquals(
        List.of(1_100L, everyFourth(1), everyFourth(2), everyFourth(3)),
        reconcile("Number,Status\n" + String.join("\n", rows), ALL, rowsInMemoryMax));
  }

  @Test
  void comparingNothingIsAProblem() throws Exception {
    issue(1, "2025-03-14");
    ComparedRange wrongYear = new ComparedRange(null, null, null, LocalDate.of(2024, 3, 31));
    try (Reconciliation reconciliation = open("id,date\n1,2025-03-14", 10)) {
      assertEquals(
          "nothing_compared",
          reconciliation.run(FileOptions.NONE, wrongYear).problems().getFirst().code());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "id,Customer,Total 1,Ash,10 2,Elm,20 1,Oak,30|1 in rows 2 and 4",
        "id,Kunde,Artikel 1,Ash,nut 1,Oak,nut|1 in rows 2 and 3",
        "id,Клиент 1,Ash 1,Oak|1 in rows 2 and 3",
        "id,Customer,InvoiceTotal 1,Ash,10 1,Ash,20|1 in rows 2 and 3",
        "id,Mteja,Jumla 1,Ash,1.5 2,Elm,2.5 3,Fir,5.5 2,Oak,3.5|2 in rows 3 and 5",
        "id,Customer,Total 1,Ash,10 1,ASH,20 1,,5 2,Elm,20|''",
        "id,Customer,Item 1,Ash,nut 2,Elm,nut 3,Fir,nut 1,Ash,bolt|''",
        "id,Bidhaa 1,nut 2,nut 1,bolt 2,bolt|''",
        "id,Type,Total 1,Invoice,10 2,Invoice,20 1,Payment,-10|''",
        "id,Customer 1,Ash 2,Elm 1,Ash|''"
      })
  void warnsOfOneNumberOnTwoInvoicesButNotOfLineItems(String rows, String expected)
      throws Exception {
    for (int rowsInMemoryMax : List.of(1, 10)) {
      try (Reconciliation reconciliation = open(rows.replace(' ', '\n'), rowsInMemoryMax)) {
        ReconciliationReport report =
            reconciliation.run(FileOptions.NONE.with("column", "id=id"), ALL);
        assertEquals(List.of(), report.problems());
        assertEquals(
            expected,
            report.warnings().stream()
                .filter(warning -> warning.contains("two invoices"))
                .map(warning -> warning.replaceAll(".*: |;.*", ""))
                .findFirst()
                .orElse(""));
      }
    }
  }

  @Test
  void aRangeOfDatesAppliesToBothSidesInTheRulesZone() throws Exception {
    rule = "{\"kind\":\"sequence\",\"zone\":\"Asia/Tokyo\"}";
    issue(1, "2026-02-27");
    issue(2, "2026-03-01");
    issue(3, "2026-04-01");
    ComparedRange march =
        new ComparedRange(null, null, LocalDate.of(2026, 3, 1), LocalDate.of(2026, 3, 31));

    assertEquals(
        List.of(1L, List.of(), List.of("5"), List.of("3")),
        reconcile("id,date\n2,2026-02-28T20:00:00Z\n3,2026-03-31\n5,\n4,2026-04-02", march, 10));
  }

  @Test
  void rowsOutsideTheRangeAreCountedAsSkipped() throws Exception {
    rule = "{\"kind\":\"sequence\",\"template\":\"{series}-{seq:3}\"}";
    issue("A-001", "2026-02-01");
    String file = "id,date\nA-001,2026-02-01\nA-002,2026-02-02\nA-003,2026-03-01\nB-001,2026-03-01";
    ComparedRange range = new ComparedRange(null, "A", LocalDate.of(2026, 3, 1), null);

    try (Reconciliation reconciliation = open(file, 10)) {
      assertEquals(
          List.of("out_of_range [2, 3, 5]"),
          reconciliation.run(FileOptions.NONE, range).skipped().stream()
              .map(each -> each.reason() + " " + each.rows())
              .toList());
    }
  }

  @Test
  void aUuidMatchesInAnotherSpelling() throws Exception {
    rule = "{\"kind\":\"uuid7\"}";
    issue("019b76da-a800-7abc-8def-0123456789ab", "2026-01-01");

    assertEquals(
        List.of(1L, List.of(), List.of(), List.of()),
        reconcile("Seen,Ticket\n2026-01-01T10:00:00Z,019B76DAA8007ABC8DEF0123456789AB", ALL, 10));
  }
}
