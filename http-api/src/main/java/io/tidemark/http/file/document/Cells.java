package io.tidemark.http.file.document;

import java.util.regex.Pattern;

/** Undoes what spreadsheets and exports add to a cell. */
final class Cells {

  /** In a formula's string: a doubled quote, or the joint between two parts of a long text. */
  private static final Pattern ESCAPE = Pattern.compile("(\")\"|\"&\"");

  private Cells() {}

  /** Returns the text without surrounding space; for {@code ="0001"}, the text in the quotes. */
  static String text(String cell) {
    int from = 0;
    int to = cell.length();
    while (from < to && isPadding(cell.charAt(from))) {
      from++;
    }
    while (from < to && isPadding(cell.charAt(to - 1))) {
      to--;
    }
    return withoutFormula(cell.substring(from, to));
  }

  /** Returns the text in the quotes of {@code ="0001"}, and any other text unchanged. */
  static String withoutFormula(String text) {
    return text.length() > 2 && text.startsWith("=\"") && text.endsWith("\"")
        ? ESCAPE.matcher(text.substring(2, text.length() - 1)).replaceAll("$1")
        : text;
  }

  /** Includes no-break and zero-width spaces, byte order marks, and the end-of-file mark of DOS. */
  private static boolean isPadding(char c) {
    return c <= ' ' || Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT;
  }
}
