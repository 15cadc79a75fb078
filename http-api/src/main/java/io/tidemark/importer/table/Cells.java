package io.tidemark.importer.table;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Undoes what spreadsheets and exports add to a cell. */
public final class Cells {

  /** In a formula's string: a doubled quote, or the joint between two parts of a long text. */
  private static final Pattern ESCAPE = Pattern.compile("(\")\"|\"&\"");

  private static final Pattern SPACE = Pattern.compile("[\\p{Z}\\p{Cc}]+");

  /** Normalizing can make a text 18 times as long. */
  private static final int FOLDED_CHARS_MAX = 1_000;

  private Cells() {}

  /** Returns the text without surrounding space; for {@code ="0001"}, the text in the quotes. */
  public static String text(String cell) {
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
  public static String withoutFormula(String text) {
    return (text.length() > 2 && text.startsWith("=\"") && text.endsWith("\""))
        ? ESCAPE.matcher(text.substring(2, text.length() - 1)).replaceAll("$1")
        : text;
  }

  /** Returns the text with one space for each run of spaces, line breaks and control characters. */
  public static String oneLine(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > '~' || text.startsWith("  ", i)) {
        return SPACE.matcher(text).replaceAll(" ").strip();
      }
    }
    return text.strip();
  }

  /** Returns the form in which a cell is compared with what the user has typed. */
  public static String folded(String text) {
    if (text.length() > FOLDED_CHARS_MAX) {
      return text;
    }
    return oneLine(Normalizer.normalize(text, Normalizer.Form.NFKC)).toLowerCase(Locale.ROOT);
  }

  /** Includes no-break and zero-width spaces, byte order marks, and the end-of-file mark of DOS. */
  private static boolean isPadding(char c) {
    return c <= ' ' || Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT;
  }
}
