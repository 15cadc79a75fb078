package io.tidemark.importer.document;

import static io.tidemark.importer.document.ReadFile.PLAIN;
import static io.tidemark.importer.document.ReadFile.YEARLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.file.RowProblem;
import io.tidemark.importer.table.UnreadableFileException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The layouts in which accounting systems save their lists. */
final class ForeignLayoutsTest {

  @Test
  void choosesColumnsByTheirCellsAndHeadingsButNeverTheRef() throws Exception {
    ReadFile file =
        ReadFile.of(
            YEARLY,
            """
            id,Due Date,Name,Reference,InvoiceDate,State,Status
            x1,2026-04-01,F2026-001,,2026-03-01,TX,Paid
            x2,2026-04-02,F2026-002,SO-17,2026-03-02,NY,VOID
            """);

    assertEquals(
        Map.of("id", "Name", "date", "InvoiceDate", "state", "Status"),
        file.findings().layout().columns());
    assertEquals(
        List.of("F2026-001 2026-03-01 issued", "F2026-002 2026-03-02 cancelled"), file.documents());
  }

  @Test
  void theFirstDocumentIsNeverTakenForAHeader() throws Exception {
    assertEquals(
        List.of("F2026-001 2026-03-01 issued", "F2026-002 2026-03-02 cancelled"),
        ReadFile.of(YEARLY, "F2026-001;Oak;Tea;1.3.2026;paid\nF2026-002;Elm;Tea;2.3.2026;void")
            .documents());
    assertEquals(List.of("101", "102"), ReadFile.of(PLAIN, "101\n102").documents());
    assertThrows(
        UnreadableFileException.class, () -> ReadFile.of(PLAIN, "A-1,Oak,100\nA-2,Elm,250"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Overall Total,2,,", "Oak Total,2,,", ",203,,Total", ",2,,30"})
  void aCountOrSumOfPlainNumbersIsNoDocument(String total) throws Exception {
    ReadFile file =
        ReadFile.of(
            PLAIN,
            "Name,Number,Date,Net\nOak,101,1.3.2026,\nOak,102,1.3.2026,\n" + total,
            "column id=Number");

    assertEquals(Map.of("total", 1), file.skipped());
  }

  @Test
  void aDocumentIsNotMistakenForATotalOrANote() throws Exception {
    assertEquals(
        List.of("7 2026-03-01", "8"),
        ReadFile.of(PLAIN, "Name,Number,Date\nOak,7,1.3.2026\nTotal Gas,8,").documents());
    assertTrue(
        ReadFile.of(YEARLY, "Number\nF2026-001\nF2026-002 VOID").rows().getLast().mayBeCancelled());
    assertEquals(
        3,
        ReadFile.of(YEARLY, "Name,Number\nOak,F2026-001\nElm, Inc,F2026-002")
            .problems()
            .getFirst()
            .row());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Number,Memo\n1,Cancellation fee\n2,Voided", "Number\nPaid\n1\nVoided\n2"})
  void anEarlierWarningDoesNotHideACancellation(String text) throws Exception {
    assertTrue(ReadFile.of(PLAIN, text).warnings().getLast().contains("'Voided'"));
  }

  @Test
  void countsTheRowsThatAreNotDocuments() throws Exception {
    ReadFile file =
        ReadFile.of(
            PLAIN,
            """
            Sales of March
            Customer,No.,Date,Status,Item
            Total Ltd,7,2026-03-01,open,Tea
            ,,,,Milk
            Elm,/,,Draft,Tea
            Ash,,2026-03-02,paid,Tea
            Total,1,,,
            Printed on 1 April 2026
            """);

    assertEquals(List.of("7 2026-03-01 issued"), file.documents());
    assertEquals(Map.of("no_number", 2, "draft", 1, "total", 1, "text", 1), file.skipped());
    assertEquals(
        List.of("row 6", "row 7"),
        file.warnings().stream().map(each -> each.substring(0, 5)).toList());
  }

  @Test
  void aMistypedIdIsKeptForTheCheck() throws Exception {
    assertEquals(
        List.of("F2026-001", "F2026-0x2", "#REF!"),
        ReadFile.of(YEARLY, "Number\nF2026-001\nF2026-0x2\n#REF!").documents());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        02.04.2026   Billing list   1
        +---------+----------+------+
        |Document |Date      |Name  |
        +---------+----------+------+
        |F2026-001|01.03.2026|"A, B |
        02.04.2026   Billing list   2
        |Document |Date      |Name  |
        |F2026-002|02.03.2026|C     |
        |*        |          |      |
        """,
        """
        Billing list          Page 1

        Customer          Number  Date           Amount
        Oak and Sons   F2026-001  1 Mar 2026   1,200.00
                       F2026-002  2 Mar 2026       8.00
        Total                                  1,208.00
        """,
        """
        Number    Issue date Net
        --------- ---------- ---
        F2026-001 2026-03-01   5
        F2026-002 2026-03-02  15

        (2 rows affected)
        """
      })
  void readsPrintedLists(String text) throws Exception {
    assertEquals(
        List.of("F2026-001 2026-03-01", "F2026-002 2026-03-02"),
        ReadFile.of(YEARLY, text).documents());
  }

  @ParameterizedTest
  @CsvSource({
    "Überfällig,issued",
    "Payée,issued",
    "partially_paid,issued",
    "Zapłacona,issued",
    "Storniert,cancelled",
    "ANULADA,cancelled",
    "geannuleerd,cancelled"
  })
  void knowsUnambiguousStatusWords(String word, String state) throws Exception {
    assertEquals(List.of("1 " + state), ReadFile.of(PLAIN, "Nr;Status\n1;" + word).documents());
  }

  @Test
  void asksOnceForEachOtherWord() throws Exception {
    ReadFile file =
        ReadFile.of(PLAIN, "No,Status\n" + "1,Reversed\n2,Draft\n3,refunded\n".repeat(100));

    assertEquals(List.of(100, 100, 100), file.problems().stream().map(RowProblem::count).toList());
    assertEquals(
        List.of("state Reversed=issued", "state Draft=skip", "state refunded=issued"),
        file.remedies());
  }

  @Test
  void lineItemsAreLeftOutWithTheirDocument() throws Exception {
    ReadFile file =
        ReadFile.of(
            PLAIN,
            "No,Type,Status\n1,Sale,Draft\n1,,\n2,Payment,\n2,,\n3,Sale,open",
            "where Type!=pay*",
            "state draft=skip");

    assertEquals(List.of("3 issued"), file.documents());
    assertEquals(Map.of("state", 2, "where", 2), file.skipped());
  }

  @Test
  void noSignOfACancellationGoesUnnoticed() throws Exception {
    assertEquals(
        List.of("1", "2 cancelled", "3 cancelled"),
        ReadFile.of(PLAIN, "No,Voided\n1,false\n2,true\n3,x").documents());
    assertEquals(
        List.of("cancelled_if Cancelled at=(never)"),
        ReadFile.of(PLAIN, "No,Status,Cancelled at\n1,paid,2026-03-01").remedies());

    assertEquals(
        List.of("state shop-cancelled=issued"),
        ReadFile.of(PLAIN, "No,Order status\n1,shop-cancelled").remedies());
    assertEquals(
        List.of("cancelled_if Party=(cancelled)"),
        ReadFile.of(PLAIN, "No,Party\n1,Oak\n2,(cancelled)").remedies());

    String memos = "No,Memo\n1,Thanks\n2,VOID: twice\n3,";
    ReadFile file = ReadFile.of(PLAIN, memos);
    assertTrue(file.warnings().getLast().contains("is not read as cancelled"));
    assertEquals(
        List.of("1", "2 cancelled", "3"),
        ReadFile.of(PLAIN, memos, file.remedies().getFirst()).documents());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0302", "302", "03.02.", "3 Feb"})
  void aDateWithoutAYearIsInThePeriodOfItsId(String date) throws Exception {
    String fiscal =
        "{\"kind\":\"sequence\",\"template\":\"F{date:FFFF}-{seq:3}\",\"reset\":\"yearly\",\"year_starts\":\"04-01\"}";

    assertEquals(
        List.of("F2025-001 2025-02-03"),
        ReadFile.of(YEARLY, "Nr;Datum\nF2025-001;" + date).documents());
    assertEquals(
        List.of("F2025-001 2026-02-03"),
        ReadFile.of(fiscal, "Nr;Datum\nF2025-001;" + date).documents());
    assertEquals(
        List.of("1 2024-02-03"),
        ReadFile.of(PLAIN, "X;20240101;20240331\nNr;Datum\n1;" + date, "column id=Nr").documents());
    assertEquals(
        List.of("year 2023"),
        ReadFile.of(PLAIN, "Journal 2023\nNr;Datum\n1;" + date, "column id=Nr").remedies());
  }

  @Test
  void aHeadingCanStateThatTimesAreInUtc() throws Exception {
    assertEquals(
        List.of("1 2026-03-01T23:30:00Z"),
        ReadFile.of(PLAIN, "Number,Date (UTC)\n1,2026-03-01 23:30").documents());
  }

  @Test
  void everyRowOfARandomListIsADocumentOrAccountedFor() throws Exception {
    List<String> cells =
        List.of(
            "",
            "",
            "F2026-001",
            "f2026-2",
            "Total",
            "/",
            "---",
            "*",
            "void",
            "Draft",
            "0103",
            "29.02.",
            "1/2/26",
            "Page 2",
            "Number",
            "7");
    Random random = new Random(52);
    for (int run = 0; run < 300; run++) {
      List<String> lines =
          Stream.generate(() ->
                  random
                      .ints(4, 0, cells.size())
                      .mapToObj(cells::get)
                      .collect(Collectors.joining(",")))
              .filter(line -> !line.equals(",,,"))
              .limit(10)
              .toList();
      ReadFile file =
          ReadFile.of(
              YEARLY,
              "Memo,Invoice no,Date,Status\n" + String.join("\n", lines),
              "column id=Invoice no");

      assertEquals(
          lines.size(),
          file.rows().size() + file.skipped().values().stream().mapToInt(count -> count).sum(),
          lines::toString);
      assertEquals(
          lines.stream().filter(line -> line.matches("[^,]*,F2026-001,.*")).count(),
          file.rows().stream().filter(row -> row.id().equals("F2026-001")).count(),
          lines::toString);
    }
  }
}
