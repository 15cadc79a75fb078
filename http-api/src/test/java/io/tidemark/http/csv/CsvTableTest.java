package io.tidemark.http.csv;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.http.api.register.CorrectingDocument;
import io.tidemark.http.api.register.Gap;
import io.tidemark.http.api.register.ListedDocument;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CsvTableTest {

  private static final CsvFormat EXCEL = new CsvFormat(';', true);
  private static final Instant TIME = Instant.parse("2026-12-18T12:00:00Z");

  @Test
  void plainGapsAreQuotedOnlyWhereNeededAndEscapeFormulas() {
    Gap gap = new Gap("#1", "-2", 2, 0L, "voided", "a\nb", TIME, " x; ", "\t\"", null, null, true);
    assertEquals(
        "#1,'-2,2,voided,\"a\nb\",2026-12-18T12:00:00Z, x; ,\"'\t\"\"\"\r\n",
        CsvTable.gaps(CsvFormat.PLAIN).rows(List.of(gap)));
  }

  @Test
  void plainDocumentsAreExact() {
    ListedDocument document =
        new ListedDocument(
            "-001",
            "=a,b",
            "t",
            "B",
            "2026",
            "2026-12-18",
            "cancelled",
            TIME,
            "shop",
            "typo",
            TIME,
            "shop",
            "7",
            "bills",
            List.of("8", "9"),
            List.of(
                new CorrectingDocument("8", "bills", "issued"),
                new CorrectingDocument("9", "bills", "issued")));
    assertEquals(
        "-001,\"=a,b\",t,B,2026,2026-12-18,cancelled,2026-12-18T12:00:00Z,shop,typo,7,bills,\"8,"
            + " 9\"\r\n",
        CsvTable.documents(CsvFormat.PLAIN).rows(List.of(document)));
  }

  @Test
  void aNameThatLooksLikeAFormulaIsEscapedOnce() {
    assertEquals("'=1+1 (k)", byCell(CsvFormat.PLAIN, "=1+1 (k)"));
    assertEquals("\"=\"\"=1+1 (k)\"\"\"", byCell(EXCEL, "=1+1 (k)"));
    assertEquals("Shop (k)", byCell(CsvFormat.PLAIN, "Shop (k)"));
  }

  private static String byCell(CsvFormat format, String name) {
    ListedDocument document =
        new ListedDocument(
            "1",
            "r",
            "t",
            "B",
            "2026",
            "2026-12-18",
            "issued",
            TIME,
            "k",
            null,
            null,
            null,
            null,
            null,
            List.of(),
            List.of());
    return CsvTable.documents(format, _ -> name)
        .rows(List.of(document))
        .split(String.valueOf(format.separator()), -1)[8];
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"000001", "2026-01", "MAR-1", "1E5", "TRUE", "=A1", "+a", "-a", "@a", " =a"})
  void whatASpreadsheetWouldConvertBecomesAStringConstant(String text) {
    assertEquals("=\"" + text + "\"", EXCEL.text(text));
  }

  @Test
  void aQuoteCannotEndTheConstant() {
    assertEquals("=\"\"\"&A1&\"\"\"", EXCEL.text("\"&A1&\""));
  }

  @Test
  void longConstantsAreSplitBetweenCharacters() {
    String start = "1".repeat(254);
    assertEquals("=\"" + start + "\"&\"😀\"", EXCEL.text(start + "😀"));
  }
}
