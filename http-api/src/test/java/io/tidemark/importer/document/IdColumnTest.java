package io.tidemark.importer.document;

import static io.tidemark.importer.document.ColumnChoiceTest.inBothOrders;
import static io.tidemark.importer.document.ReadFile.PLAIN;
import static io.tidemark.importer.document.ReadFile.YEARLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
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

/** The cells decide which column has the IDs, or the user does. A heading never does. */
final class IdColumnTest {

  private static final List<String> HEADINGS =
      List.of(
          ("Nr.|Rg.-Nr.|Number|Bill ID|No.|Receipt no|Document No|Invoice ID|N°|Fact.|Order ID"
                  + "|Invoice no|id|ref|Lasku|Amount|Date")
              .split("\\|"));

  private static List<String> answers(String rule, String text, String... options) {
    SuggestedOption question =
        assertThrows(UnreadableFileException.class, () -> ReadFile.of(rule, text, options), text)
            .remedy()
            .getFirst();
    assertTrue(question.needsAnswer());
    return Stream.concat(Stream.of(question.value()), question.alternatives().stream())
        .map(answer -> answer.replaceFirst("^id=", ""))
        .toList();
  }

  private static List<String> ids(String rule, String text, String... options) throws Exception {
    return ReadFile.of(rule, text, options).rows().stream().map(DocumentRow::id).toList();
  }

  @Test
  void twoColumnsThatFitAreAQuestionAndOneIsNoneWhateverTheirHeadings() throws Exception {
    for (String orders : HEADINGS) {
      for (String invoices : HEADINGS.stream().filter(each -> !each.equals(orders)).toList()) {
        String header = orders + ";" + invoices + ";Kunde";
        String plain = header + "\n11;;Erle\n12;21;Birke\n13;22;Zeder";

        assertEquals(Set.of(orders, invoices), Set.copyOf(answers(PLAIN, plain)), header);
        assertEquals(List.of("21", "22"), ids(PLAIN, plain, "column id=" + invoices), header);
        assertEquals(List.of("F2026-001"), ids(YEARLY, header + "\n12;F2026-001;Birke"), header);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Invoice no,Order / 1, / 2,81 / 3, / 4, / 5,",
        "Lasku,Asiakas / 1,Oak / 2,1881 / 3,Elm / 4,Ash / 5,Fir",
        "Order,Lasku / 11,pending / 12,- / 13,NULL / 14,later / 15,21",
        "Número,Nota Fiscal / 120,801 / 45,802 / 310,803",
        "Number,Year / 7,2026 / 8,2026",
        "id,number / 7,7"
      })
  void neitherTheShareNorThePatternOfTheCellsThatFitExcludesAColumn(String rows) {
    for (String text : inBothOrders(rows)) {
      assertEquals(2, answers(PLAIN, text).size(), text);
    }
  }

  @Test
  void aCellInTheLastRowCountsUnlessWhereLeavesItOut() throws Exception {
    String text =
        IntStream.range(1_000, 1_600)
            .mapToObj(order -> order + ",old-" + order)
            .collect(Collectors.joining("\n", "Order,Lasku\n", "\n1600,21"));

    assertEquals(List.of("Order", "Lasku"), answers(PLAIN, text));
    assertEquals(600, ids(PLAIN, text, "where Order!=1600").size());
    assertEquals(
        List.of("Order", "Lasku"), answers(PLAIN, text.replaceAll("old-\\d+", "pending") + ".0"));
  }

  @Test
  void headingsOrderTheAnswers() {
    String text = "Total,Row,No.,Invoice ID\n5,1,2,3";

    assertEquals(List.of("Invoice ID", "No.", "Row", "Total"), answers(PLAIN, text));
    assertEquals(
        List.of("No.", "Row", "Total", "Invoice ID"),
        answers(PLAIN, text, "column ref=Invoice ID"));
  }

  @Test
  void aColumnWithoutAHeadingIsOfferedByItsNumber() throws Exception {
    String text = "Number,,Customer\n11,21,Oak";

    assertEquals(List.of("Number", "column 2"), answers(PLAIN, text));
    assertEquals(List.of("21"), ids(PLAIN, text, "column id=column 2"));
  }

  @Test
  void anExportNeedsNoAnswer() throws Exception {
    String export =
        "id,ref,transaction,series,period,date,state,issued_at,by,corrects\n"
            + "7,11,12,,2026,2026-01-05,issued,2026-01-05T10:00:00Z,root,6";

    assertEquals(List.of("7"), ids(PLAIN, export));
    assertEquals(List.of("id", "ref"), answers(PLAIN, "id,ref\n7,11"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Order,Lasku / 11,L-21 / 12, | transaction=Order | Order
          Order,Invoice no / 11, / 12, | date= | Order,Invoice no
          Nr.,Invoice ID / 11,INV-21 | date= | Nr.,Invoice ID
          Lasku,Amount / L-21,100 | date= | Amount
          """)
  void theOnlyColumnThatFitsIsAQuestionIfItSeemsToHaveOtherNumbers(
      String rows, String column, String answers) {
    for (String text : inBothOrders(rows)) {
      assertEquals(List.of(answers.split(",")), answers(PLAIN, text, "column " + column), text);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Invoice no", "Number", "id"})
  void theNumbersMayServeAsRefsToo(String heading) throws Exception {
    assertEquals(
        List.of("7 7"),
        ReadFile.of(PLAIN, heading + ",Customer\n7,Oak", "column ref=" + heading).documents());
  }

  @Test
  void theNumbersOfAnotherTemplateAreReadOnlyFromANamedColumn() throws Exception {
    String text = "Document,Number\n,X-1";

    assertEquals(List.of("Number"), answers(YEARLY, text));
    assertEquals(List.of("X-1"), ids(YEARLY, text, "column id=Number"));
  }

  @Test
  void aListWithoutNumbersIsEmpty() throws Exception {
    assertEquals(List.of(), ids(PLAIN, "id,ref\n"));
    assertEquals(List.of(), ids(YEARLY, "Number,Order,Status\n,o1,Draft"));
  }
}
