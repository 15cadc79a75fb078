package io.tidemark.importer.document;

import static io.tidemark.importer.document.ReadFile.PLAIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.table.UnreadableFileException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of a file's columns never decides what is imported. */
final class ColumnChoiceTest {

  /** Returns the file whose rows are separated by slashes, and its mirror image. */
  private static List<String> inBothOrders(String rows) {
    String text = rows.replace(" / ", "\n");
    return List.of(
        text,
        text.lines()
            .map(line -> String.join(",", List.of(line.split(",", -1)).reversed()))
            .collect(Collectors.joining("\n")));
  }

  private static List<String> answers(String text, String... options) throws Exception {
    SuggestedOption question;
    try {
      question = ReadFile.of(PLAIN, text, options).findings().remedies().getFirst();
    } catch (UnreadableFileException e) {
      question = e.remedy().getFirst();
    }
    assertTrue(question.needsAnswer());
    return Stream.concat(Stream.of(question.value()), question.alternatives().stream()).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          No,Status,Invoice status / 7,cancelled,paid | 7 issued
          Nr,Status,Rechnungsstatus / 7,offen,storniert | 7 cancelled
          No,Status,Invoice status / 7,void, | 7 cancelled
          No,Status,Payment status / 7,cancelled,not paid | 7 cancelled
          No,Status,State / 7,void,TX | 7 cancelled
          No,Statut de la facture / 7,annulée | 7 cancelled
          No,Order status,Payment status / 7,shipped,paid | 7 issued
          No,Order status,Voided / 7,cancelled,yes | 7 cancelled
          Invoice ID,Invoice number / 9001,7 | 7
          id,number / 9001,7 | 7
          id,invoice_number,ref / 7,7,a | 7 a
          No,Date,Order date / 7,2026-01-02,2025-12-30 | 7 2026-01-02
          No,Billing date,Invoice date / 7,2025-12-30,2026-01-02 | 7 2026-01-02
          Invoice no,Date,Invoice total / 46001,46024,46002 | 46001 2026-01-02
          No,Date,Invoice due date / 7,2026-01-02,2026-02-02 | 7 2026-01-02
          No,created_at,issued_at / 7,2026-01-02 09:00,2.1.2026 10:00 | 7 2026-01-02
          id,ref,date,issued_at / 7,a,2025-12-30,2026-01-02T10:00:00Z | 7 a 2025-12-30
          id,date,issued_at / 7,2025-12-30,2026-01-02T10:00:00Z | 7 2025-12-30
          id,ref,date,issued_at / 7,a,,2026-01-02T10:00:00Z | 7 a
          """)
  void asksNothingIfAHeadingDecidesOrTheColumnsAgree(String rows, String document)
      throws Exception {
    for (String text : inBothOrders(rows)) {
      assertEquals(List.of(document), ReadFile.of(PLAIN, text).documents(), text);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          No,Subscription status,Payment status / 7,canceled,paid | state=Payment status
          No,Statut,Statut facture / 7,annulée,payée | state=Statut facture
          id,ref,state,status / 7,a,cancelled,paid | state=status
          No,Plan,Payment / 7,canceled,paid | state=Payment
          id,invoice_number,ref / 1,501,a | id=invoice_number
          id,number,ref / 81,501,a | id=number
          No.,Invoice ID / 52,502 / 51,501 | id=Invoice ID
          No.,Lasku / 2,502 / 1,501 | id=Lasku
          Invoice no,Credit note no / 7, / ,8 | id=Invoice no
          No,created_at,issued_at / 7,2025-12-30,2026-01-02 | date=issued_at
          No,created_at,issued_at / 7,46021.4,46024.4 | date=issued_at
          No,Date,date_invoice / 7,2025-12-30,2026-01-02 | date=date_invoice
          No,Order date,Posting date / 7,2025-12-30,2026-01-02 | date=Posting date
          id,ref,date,invoice_date / 7,a,2025-12-30,2026-01-02 | date=invoice_date
          """)
  void columnsThatDisagreeAreAQuestion(String rows, String answer) throws Exception {
    for (String text : inBothOrders(rows)) {
      assertTrue(answers(text).contains(answer), text);
      assertEquals(List.of(), ReadFile.of(PLAIN, text, "column " + answer).problems());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          id,number,ref | #,#,a# | 700,701,b | id=number
          No,Order status,Payment status | #,open,paid | 700,cancelled,paid | state=Payment status
          No,created_at,issued_at | #,2026-01-02,2026-01-02 | 700,2026-01-02,2026-01-03 | date=issued_at
          No,created_at,issued_at | #,2026-01-02,NULL | 700,2026-01-02,2026-01-03 | date=issued_at
          """)
  void aDisagreementInTheLastRowCounts(String header, String row, String last, String answer)
      throws Exception {
    String text =
        IntStream.range(1, 600)
            .mapToObj(i -> row.replace("#", Integer.toString(i)))
            .collect(Collectors.joining("\n", header + "\n", "\n"));

    assertEquals(List.of(), ReadFile.of(PLAIN, text).problems());
    assertTrue(answers(text + last).contains(answer));
  }

  @ParameterizedTest
  @CsvSource({"Subscription status", "Delivery", "Delivery status", "Order delivery status"})
  void aColumnThatResemblesAStatusCancelsOnlyIfTheUserSaysSo(String heading) throws Exception {
    String text = "No," + heading + "\n7,canceled";

    assertEquals("canceled=issued", answers(text).getFirst());
    for (String option : List.of("state canceled=cancelled", "column state=" + heading)) {
      assertEquals(List.of("7 cancelled"), ReadFile.of(PLAIN, text, option).documents());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Order Status",
    "Payment status",
    "payment_state",
    "Financial Status",
    "Zahlungsstatus",
    "Statut de la commande",
    "Estado del pedido"
  })
  void theStatusOfAnOrderOrItsPaymentCancelsWithAWarning(String heading) throws Exception {
    String text = "No," + heading + "\n7,Cancelled\n8,paid";
    ReadFile file = ReadFile.of(PLAIN, text);

    assertEquals(List.of("7 cancelled", "8 issued"), file.documents());
    assertTrue(file.warnings().getLast().matches(".*--state 'Cancelled=issued'.*--overwrite.*"));
    for (String option : List.of("state cancelled=cancelled", "column state=" + heading)) {
      assertEquals(List.of(), ReadFile.of(PLAIN, text, option).warnings());
    }
    assertEquals(List.of(), ReadFile.of(PLAIN, text.replace("Cancelled", "open")).warnings());
  }

  @Test
  void theWarningOfACancelledOrderPromisesOnlyWhatAnOverwriteCanUndo() throws Exception {
    String text = "No,Order Status\n7,Cancelled";

    String updating = ReadFile.of(PLAIN, text, "update true").warnings().getLast();
    assertTrue(updating.matches(".*--overwrite .* of new documents.* before is final"), updating);
    String held = ReadFile.duringAHold(text).warnings().getLast();
    assertTrue(held.endsWith("during a hold is final") && !held.contains("--overwrite"), held);
  }

  @Test
  void aCancelledOrderIsAQuestionOnlyIfAnotherColumnDisagrees() throws Exception {
    for (String text : inBothOrders("No,Delivery status,Order status / 7,cancelled,cancelled")) {
      assertEquals(List.of("7 cancelled"), ReadFile.of(PLAIN, text).documents(), text);
    }
    assertTrue(answers("No,Order status,Voided\n7,cancelled,no").contains("cancelled=issued"));
    assertTrue(
        answers("No,Order status,Delivery status\n7,cancelled,shipped")
            .contains("state=Order status"));
  }

  @Test
  void aComparisonOnlyWarnsOfDatesAndStatuses() throws Exception {
    ReadFile file =
        ReadFile.compared(
            "No,Created,issued_at,Order status,Payment status\n7,2025-12-30,2026-01-02,void,paid");

    assertEquals(List.of("7 2025-12-30 cancelled"), file.documents());
    assertEquals(3, file.warnings().size());
  }

  @Test
  void aBookingDateBesideUnknownDatesGetsAWarning() throws Exception {
    ReadFile file = ReadFile.of(PLAIN, "No,Created,Tax point\n7,2025-12-30,2026-01-02");

    assertTrue(file.warnings().getFirst().contains("'Tax point'"));
  }

  /** Returns orders 11 to 20, of which four have an invoice. */
  private static List<String> orders(String header, String missing) {
    List<Integer> invoiced = List.of(12, 15, 16, 19);
    return inBothOrders(
        IntStream.rangeClosed(11, 20)
            .mapToObj(order ->
                order + "," + (invoiced.contains(order) ? 21 + invoiced.indexOf(order) : missing))
            .collect(Collectors.joining("\n", header + "\n", "")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Invoice ID",
        "_wcpdf_invoice_number",
        "Tax invoice no",
        "Receipt number",
        "Rechnungs-ID",
        "Číslo faktury"
      })
  void aSparseColumnIsACandidateAndTheColumnOfTheRefsIsNone(String heading) throws Exception {
    for (String text : orders("Order," + heading, "")) {
      assertEquals(
          List.of("21 12", "22 15", "23 16", "24 19"),
          ReadFile.of(PLAIN, text, "column ref=order").documents());
    }
    for (String missing : List.of("", "-", "0", "pending", "NULL")) {
      for (String text : orders("Order," + heading, missing)) {
        assertEquals(Set.of("id=Order", "id=" + heading), Set.copyOf(answers(text)), text);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'Number,Tax invoice no', id=Tax invoice no",
    "'No,Invoice ID', id=Invoice ID",
    "'id,Lasku', id=Lasku"
  })
  void aGeneralHeadingDoesNotHideTheInvoices(String header, String answer) throws Exception {
    for (String text : orders(header, "")) {
      assertTrue(answers(text).contains(answer), text);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Order,Lasku / 11, / 12, | ref=Order | id=Order
          Order,Lasku / 11,L-21 / 12, | transaction=Order | id=Order
          Order,Invoice no / 11, / 12, | date= | id=Order
          Order,Invoice ID / 11,INV-21 / 12, | date= | id=Order
          Number,Lasku / 11,21 / 12, / 13, | ref=Number | id=Lasku id=Number
          Document,Lasku / 11,21 / 12, / 13, | ref=Document | id=Lasku id=Document
          Order,PO / 11,507 / 12, / 13, | ref=Order | id=PO id=Order
          """)
  void aColumnThatMayHaveOtherNumbersIsAQuestion(String rows, String column, String answers)
      throws Exception {
    for (String text : inBothOrders(rows)) {
      assertEquals(List.of(answers.split(" ")), answers(text, "column " + column), text);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Invoice no,Order / 7,81 | Invoice no
          Number,Customer / 7,Oak | Number
          id,Customer / 7,Oak | id
          Lasku,Viite / 7,7 | Viite
          """)
  void theNumbersMayServeAsRefsToo(String rows, String heading) throws Exception {
    for (String text : inBothOrders(rows)) {
      assertEquals(List.of("7 7"), ReadFile.of(PLAIN, text, "column ref=" + heading).documents());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Lasku,Asiakas / 1,Oak / 2,1881 / 3,Elm / 4,Ash / 5,Fir",
        "Lasku,Summa / 1,9.50 / 2,100 / 3,7.25 / 4,1.10 / 5,2.20",
        "Invoice no,Order / 1, / 2,81 / 3, / 4, / 5,",
        "Number,Order / 1, / 2,81 / 4, / 5, / 6,",
        "Number,Invoice year / 7,2026 / 8,2026 / 9,2026 / 10,2026 / 11,2026"
      })
  void aFewCellsThatFitAreNoQuestionIfTheEvidenceExcludesThem(String rows) throws Exception {
    for (String text : inBothOrders(rows)) {
      assertEquals(5, ReadFile.of(PLAIN, text).documents().size(), text);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Invoice ID, PO number",
    "Receipt number, PO number",
    "Lasku, PO number",
    "Invoice ID, Original invoice",
    "Invoice ID, Receipt number"
  })
  void namingTheNumbersForAnotherFieldDoesNotMakeOthersTheIds(String named, String other)
      throws Exception {
    for (String text : inBothOrders(named + "," + other + " / 21, / 22,507 / 23, / 24,")) {
      for (String field : List.of("ref", "transaction")) {
        assertEquals(
            Set.of("id=" + named, "id=" + other),
            Set.copyOf(answers(text, "column " + field + "=" + named)),
            text);
      }
      assertEquals(
          List.of("21 21", "22 22", "23 23", "24 24"),
          ReadFile.of(PLAIN, text, "column ref=" + named, "column id=" + named).documents());
    }
  }

  @Test
  void aTemplateWithLettersTellsItsIdsFromThoseThatTheyName() throws Exception {
    for (String text : inBothOrders("Name,Origin / F2026-002, / F2026-003,F2025-001")) {
      assertEquals(
          List.of("F2026-002 F2026-002", "F2026-003 F2026-003"),
          ReadFile.of(ReadFile.YEARLY, text, "column ref=Name").documents());
    }
  }

  @Test
  void invoicesThatBeginAfterTheFirstRowsCount() throws Exception {
    String text =
        IntStream.range(1_000, 1_600)
            .mapToObj(order -> order + ",")
            .collect(Collectors.joining("\n", "Order,Lasku\n", "\n1600,21"));

    assertEquals(List.of("id=Order", "id=Lasku"), answers(text));
    assertEquals(List.of("id=Lasku", "id=Order"), answers(text, "column ref=Order"));
    assertEquals(
        List.of("21 1600"),
        ReadFile.of(PLAIN, text.replace("Lasku", "Invoice ID"), "column ref=Order").documents());
  }

  @Test
  void aQuestionOffersEveryColumnThatFits() throws Exception {
    assertEquals(
        List.of("id=factura_id", "id=plazo"),
        answers("plazo,factura_id\n30,1\n30,2" + "\n30,".repeat(9)));
    assertEquals(
        List.of("id=Invoice no", "id=Document no", "id=Order"),
        answers("Order,Invoice no,Document no\n81,7,9"));
  }

  @Test
  void aConstantRecordTypeIsTheLastAnswer() throws Exception {
    assertEquals(
        List.of("id=Nº NFS-e", "id=Tipo de Registro"),
        answers("Tipo de Registro;Nº NFS-e\n2;1\n2;2\n2;3"));
  }
}
