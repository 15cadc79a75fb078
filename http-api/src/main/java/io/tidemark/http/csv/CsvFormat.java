package io.tidemark.http.csv;

import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * The variant of CSV to write.
 *
 * @param excel whether the file is for a spreadsheet, which must neither convert nor evaluate cells
 */
public record CsvFormat(char separator, boolean excel) {

  /** RFC 4180. */
  public static final CsvFormat PLAIN = new CsvFormat(',', false);

  /** The names of the separators, for messages. */
  public static final String SEPARATORS = "comma, semicolon, tab or pipe";

  /** Text that no spreadsheet reads as a number, a date, a truth value or a formula. */
  private static final Pattern WORDS =
      Pattern.compile("(?!(?i:true|false)$)\\p{L}[^\\p{N}]*\\p{L}");

  /** Excel's limit for a string in a formula. */
  private static final int LITERAL_LENGTH_MAX = 255;

  /** Returns the separator with this name, or this character if it is a usual separator. */
  public static Optional<Character> separatorOf(String text) {
    return switch (text) {
      case "comma", "," -> Optional.of(',');
      case "semicolon", ";" -> Optional.of(';');
      case "tab", "\t", "\\t" -> Optional.of('\t');
      case "pipe", "|" -> Optional.of('|');
      default -> Optional.empty();
    };
  }

  /**
   * Returns what precedes the header. Excel needs a byte order mark to recognize UTF-8. There is no
   * {@code sep=} line, because that makes Excel ignore the mark.
   */
  String preamble() {
    return excel ? "\uFEFF" : "";
  }

  /**
   * Returns the cell for a text. Spreadsheets convert even quoted cells, so their text is written
   * as a string constant, such as {@code ="000001"}.
   */
  String text(String value) {
    if (!excel || value.isEmpty() || WORDS.matcher(value).matches()) {
      return value;
    }
    StringJoiner constant = new StringJoiner("\"&\"", "=\"", "\"");
    int start = 0;
    while (start < value.length()) {
      int end = Math.min(value.length(), start + LITERAL_LENGTH_MAX);
      if (end < value.length() && Character.isLowSurrogate(value.charAt(end))) {
        end--;
      }
      constant.add(value.substring(start, end).replace("\"", "\"\""));
      start = end;
    }
    return constant.toString();
  }
}
