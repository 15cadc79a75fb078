package io.tidemark.importer.document;

import static io.tidemark.importer.document.ReadFile.PLAIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.file.SuggestedOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order of a file's columns never decides what is imported. */
final class ColumnChoiceTest {

  /** Returns the file whose rows are separated by slashes, and its mirror image. */
  static List<String> inBothOrders(String rows) {
    String text = rows.replace(" / ", "\n");
    return List.of(
        text,
        text.lines()
            .map(line -> String.join(",", List.of(line.split(",", -1)).reversed()))
            .collect(Collectors.joining("\n")));
  }

  private static List<String> answers(String text, String... options) throws Exception {
    SuggestedOption question = ReadFile.of(PLAIN, text, options).findings().remedies().getFirst();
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
          No,Date,Order date / 7,2026-01-02,2025-12-30 | 7 2026-01-02
          No,Billing date,Invoice date / 7,2025-12-30,2026-01-02 | 7 2026-01-02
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
          No,created_at,issued_at / 7,2025-12-30,2026-01-02 | date=issued_at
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

  @Test
  void serialNumbersAreDatesOnlyUnderAHeadingOfDates() throws Exception {
    for (String text : inBothOrders("No,Date,Invoice total / 46001,46024,46002")) {
      assertEquals(
          List.of("46001 2026-01-02"), ReadFile.of(PLAIN, text, "column id=No").documents());
    }
    for (String text : inBothOrders("No,created_at,issued_at / 7,46021.4,46024.4")) {
      assertTrue(answers(text, "column id=No").contains("date=issued_at"), text);
    }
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
}
