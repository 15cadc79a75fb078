package io.tidemark.template;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.tidemark.period.Period;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Checks the tables in {@code docs/reference/templates.md} against the code. */
class TemplateDocumentTest {

  private static final Path DOCUMENT = Path.of("..", "docs", "reference", "templates.md");
  private static final long VALUE = 42;

  @TestFactory
  Stream<DynamicTest> anExamplePrintsTheDocumentedId() throws IOException {
    List<List<String>> rows = table("| template | reset | period | prints |");
    assertTrue(rows.size() >= 20, "rows: " + rows.size());
    return rows.stream()
        .map(row -> dynamicTest(row.getFirst(), () -> assertPrints(row.get(0), row.get(1), row)));
  }

  @TestFactory
  Stream<DynamicTest> aRefusedTemplateIsRefusedForTheDocumentedReason() throws IOException {
    List<List<String>> rows = table("| template | reset | because it |");
    assertTrue(rows.size() >= 7, "rows: " + rows.size());
    return rows.stream()
        .map(row ->
            dynamicTest(
                row.getFirst() + " " + row.get(1),
                () -> {
                  MalformedTemplateException refused =
                      assertThrows(
                          MalformedTemplateException.class,
                          () -> Template.compile(row.get(0), recurrence(row.get(1))));
                  String message = String.valueOf(refused.getMessage());
                  assertTrue(message.contains(row.get(2)), message);
                }));
  }

  @Test
  void aChangeIsAllowedAsDocumented() throws IOException, MalformedTemplateException {
    List<List<String>> rows = table("| from | to | allowed |");
    assertTrue(rows.size() >= 7, "rows: " + rows.size());
    for (List<String> row : rows) {
      Template from = Template.compile(row.get(0), Reset.NONE);
      Template to = Template.compile(row.get(1), Reset.NONE);
      assertEquals(row.get(2).startsWith("yes"), to.canFollow(from), row::toString);
    }
  }

  private static void assertPrints(String text, String reset, List<String> row)
      throws MalformedTemplateException {
    Recurrence recurrence = recurrence(reset);
    Template template = Template.compile(text, recurrence);
    Period period =
        recurrence.reset() == Reset.NONE
            ? null
            : Period.parse(recurrence, row.get(2)).orElseThrow();
    TemplateContext context =
        new FakeDocumentContext("acme", LocalDateTime.of(2026, 11, 22, 15, 0), template.valueMax());
    String printed = template.print(period, VALUE, context);
    String expected = row.get(3);
    StringBuilder masked = new StringBuilder(printed);
    for (int i = 0; i < Math.min(expected.length(), printed.length()); i++) {
      if (expected.charAt(i) == '?') {
        masked.setCharAt(i, '?');
      }
    }
    assertEquals(expected, masked.toString());
  }

  /** Parses a table cell such as {@code yearly} or {@code yearly from 04-01}. */
  private static Recurrence recurrence(String cell) {
    String[] words = cell.split(" from ", -1);
    return new Recurrence(
        Reset.valueOf(words[0].toUpperCase(Locale.ROOT)),
        words.length == 1 ? YearStart.JANUARY_1 : YearStart.parse(words[1]).orElseThrow());
  }

  /** The cells of a table's rows, without backticks. */
  private static List<List<String>> table(String header) throws IOException {
    return Files.readAllLines(DOCUMENT).stream()
        .dropWhile(line -> !line.equals(header))
        .skip(2)
        .takeWhile(line -> line.startsWith("|"))
        .map(line ->
            Arrays.stream(line.substring(1, line.length() - 1).split("\\|", -1))
                .map(cell -> cell.strip().replace("`", ""))
                .toList())
        .toList();
  }
}
