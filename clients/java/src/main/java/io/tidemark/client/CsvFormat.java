package io.tidemark.client;

import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * The variant of CSV that an export writes, always in UTF-8.
 *
 * @param separator a comma, semicolon, tab or pipe
 * @param excel whether the file is for a spreadsheet, which must neither convert nor evaluate cells
 */
public record CsvFormat(char separator, boolean excel) {

  /** RFC 4180, with exact cells, for programs. */
  public static final CsvFormat PLAIN = new CsvFormat(',', false);

  /** For spreadsheets: with a byte order mark, and cells such as {@code ="000001"}. */
  public static final CsvFormat EXCEL = new CsvFormat(',', true);

  /** Text that no spreadsheet reads as a number, a date, a truth value or a formula. */
  private static final Pattern WORDS =
      Pattern.compile("(?!(?i:true|false)$)\\p{L}[^\\p{N}]*\\p{L}");

  /** Excel's limit for a string in a formula. */
  private static final int LITERAL_LENGTH_MAX = 255;

  public CsvFormat {
    if (",;\t|".indexOf(separator) < 0) {
      throw new IllegalArgumentException("the separator must be a comma, semicolon, tab or pipe");
    }
  }

  /** Returns the first line of a file. Excel needs a byte order mark to recognize UTF-8. */
  String header(List<String> columns) {
    return (excel ? "\uFEFF" : "") + line(columns);
  }

  String line(List<String> cells) {
    StringJoiner line = new StringJoiner(String.valueOf(separator), "", "\r\n");
    cells.forEach(cell -> line.add(quoted(excel ? asString(cell) : cell)));
    return line.toString();
  }

  private String quoted(String cell) {
    return cell.chars().anyMatch(c -> c == separator || c == '"' || c == '\r' || c == '\n')
        ? '"' + cell.replace("\"", "\"\"") + '"'
        : cell;
  }

  /** Spreadsheets convert even quoted cells, so text is written as a string constant. */
  private static String asString(String value) {
    if (value.isEmpty() || WORDS.matcher(value).matches()) {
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
