package io.tidemark.importer.document;

import static io.tidemark.importer.document.ReadFile.PLAIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.table.UnreadableFileException;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The values of the columns show when a heading has led to the wrong numbers. */
final class ScatteredNumbersTest {

  private static final String HEADER = "Número,Nota Fiscal,Data";
  private static final IntUnaryOperator HOUSES = ScatteredNumbersTest::house;
  private static final IntUnaryOperator RUN = ScatteredNumbersTest::invoice;

  private static int house(int row) {
    return 1 + row * 389 % 997;
  }

  private static int invoice(int row) {
    return 801 + row;
  }

  /** Returns a file with one document a day, in a random order. */
  private static String file(
      String header, int count, IntUnaryOperator first, IntUnaryOperator second) {
    List<String> rows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      LocalDate day = LocalDate.of(2023, 1, 1).plusDays(i);
      rows.add("%d,%d,%s".formatted(first.applyAsInt(i), second.applyAsInt(i), day));
    }
    Collections.shuffle(rows, new Random(1));
    return header + "\n" + String.join("\n", rows);
  }

  private static boolean warns(ReadFile file) {
    assertEquals(List.of(), file.problems());
    return file.warnings().stream().anyMatch(warning -> warning.contains("scattered"));
  }

  private static boolean warns(String text, String... options) throws IOException {
    return warns(ReadFile.of(PLAIN, text.replace(" / ", "\n"), options));
  }

  @Test
  void aFewHouseNumbersGetAWarningThatNamesBothColumns() throws Exception {
    String warning =
        ReadFile.of(PLAIN, "Nota Fiscal,Número\n801,120\n802,45\n803,310").warnings().getFirst();

    assertTrue(warning.matches(".*'Número'.*'Nota Fiscal'.*--column id=.*"), warning);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Número,Nota Fiscal / 120,801 / 45,802",
        "Número,Nota Fiscal / 310,803 / 45,802 / 120,801",
        "Número,Nota Fiscal / 120,1 / 45,2 / 310,3",
        "Número,Nota Fiscal / 120,801 / 45,802 / 310,804 / 7,805 / 88,806 / 19,830",
        "Número,Nota Fiscal / 120,801 / 120,801 / 45,802 / 45,802 / 310,803",
        "Número,Nota Fiscal / 120,801 / 45,802 / 120,803 / 45,804 / 46,805"
      })
  void scatteredNumbersBesideARunGetAWarning(String rows) throws Exception {
    assertTrue(warns(rows));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Number,Order / 120,801",
        "Number,Order / 3,801 / 1,802 / 4,803 / 2,804",
        "Number,Order / 1,801 / 2,802 / 4,803 / 30,804 / 31,805",
        "Number,Order / 120,801 / 45,850 / 310,990",
        "Number,Branch / 120,1 / 45,2 / 310,1 / 400,2",
        "Number,Line / 7,501 / 7,502 / 8,503 / 8,504 / 9,505",
        "Number,ref / 120,801 / 45,802 / 310,803"
      })
  void otherNumbersGetNone(String rows) throws Exception {
    assertFalse(warns(rows));
  }

  @Test
  void aColumnThatTheUserHasNamedIsNotJudged() throws Exception {
    String text = file(HEADER, 30, HOUSES, RUN);

    assertFalse(warns(text, "column id=Número"));
    assertFalse(warns(text, "column ref=Nota Fiscal"));
  }

  @Test
  void aStepOrASecretOrderDoesNotScatterTheNumbers() throws Exception {
    String text = "Number,Order\n1010,1801\n1020,1802\n1030,1803";

    assertTrue(warns(text));
    for (String field : List.of("\"step\":\"10\"", "\"template\":\"{opaque:4}\"")) {
      assertFalse(warns(ReadFile.of("{\"kind\":\"sequence\",%s}".formatted(field), text)), field);
    }
  }

  @Test
  void aLongFileIsJudgedBeyondItsFirstRows() throws Exception {
    assertTrue(warns(file("Número,Nota Fiscal,Prazo", 990, i -> 1 + i * 37 % 200, RUN)));
    assertFalse(warns(file("Number,Order,Date", 990, i -> i + 5, RUN)));
  }

  @Test
  void numbersThatContradictTheDatesWhileARunFollowsThemAreAQuestion() throws Exception {
    String text = file(HEADER, 30, HOUSES, RUN);
    SuggestedOption question =
        assertThrows(UnreadableFileException.class, () -> ReadFile.of(PLAIN, text))
            .remedy()
            .getFirst();

    assertTrue(question.needsAnswer());
    assertEquals("id=Nota Fiscal", question.value());
    assertEquals(List.of("id=Número"), question.alternatives());
    assertFalse(warns(text, "column " + question.value()));
    assertTrue(warns(ReadFile.compared(text)));
  }

  @Test
  void whatACorrectExportMayLookLikeIsNoQuestion() throws Exception {
    assertTrue(warns(file(HEADER, 9, HOUSES, RUN)), "a few days");
    assertTrue(warns(file(HEADER, 30, i -> 5 + i * 17, RUN)), "a selection");
    assertTrue(warns(file(HEADER, 30, i -> 99 + i * 20 - i % 3 * 45, RUN)), "invoiced late");
    assertTrue(warns(file(HEADER, 30, HOUSES, i -> i + 1)), "a row counter");
    assertTrue(warns(file(HEADER, 30, HOUSES, i -> 51 + i * 7 % 30)), "a sorted page");
    assertTrue(warns(file(HEADER, 30, i -> 1_000 + house(i), RUN)), "random numbers");
    assertTrue(warns(file("Invoice no,Order,Date", 30, HOUSES, RUN)), "a certain heading");
    assertTrue(warns(file("Number,Order,Order date", 30, HOUSES, RUN)), "the orders' dates");
  }
}
