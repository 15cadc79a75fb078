package io.tidemark.importer.table;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Turns a workbook's numbers into text. Dates become ISO dates, and formats that spell an ID, such
 * as {@code 0000}, {@code "INV-"0000}, {@code "o"General} or {@code "INV-"@}, are applied. No
 * format hides a digit.
 */
final class NumberFormats {

  /** Spreadsheets keep 15 digits; any more are noise of the binary fraction. */
  private static final MathContext PRECISION = new MathContext(15);

  private static final int FORMAT_LENGTH_MAX = 255;
  private static final int SERIAL_DAY_MAX = 2_900_000;
  private static final int DAY_SECONDS = 86_400;

  /**
   * Quoted text, an escaped character, a colour or locale, spacing, "General", or any one
   * character.
   */
  private static final Pattern TOKEN =
      Pattern.compile("\"([^\"]*)\"|\\\\(.)|\\[[^]]*]|[_*].|((?i:General)|.)");

  private static final Pattern DATE = Pattern.compile("(?i).*[dy].*");
  private static final Pattern WHOLE = Pattern.compile("[-/ ]*[0#][-/ 0#]*");
  private static final Pattern DECIMAL = Pattern.compile("[0#]+\\.(0+)");

  private final LocalDateTime dayZero;

  NumberFormats(boolean countsFrom1904) {
    this.dayZero =
        (countsFrom1904 ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 30)).atStartOfDay();
  }

  private record Token(String text, boolean isLiteral) {
    /** Returns whether it stands for the whole value. */
    boolean isValue() {
      return !isLiteral && (text.equals("@") || text.equalsIgnoreCase("General"));
    }
  }

  /**
   * @param formatId identifies the built-in formats
   * @param format null for the general format, and for those that depend on the locale
   */
  String text(BigDecimal value, int formatId, @Nullable String format) {
    BigDecimal number = value.round(PRECISION).stripTrailingZeros();
    if (Math.abs((long) number.precision() - number.scale()) > PRECISION.getPrecision()) {
      // The last digits are lost, and this notation shows it.
      return String.format(Locale.ROOT, "%.5E", number.doubleValue());
    }
    List<Token> tokens =
        (format == null || format.length() > FORMAT_LENGTH_MAX || number.signum() < 0)
            ? List.of()
            : sections(format).getFirst();
    if (hasOneValue(tokens)) {
      return around(number.toPlainString(), tokens);
    }
    String symbols =
        tokens.stream()
            .filter(token -> !token.isLiteral())
            .map(Token::text)
            .collect(Collectors.joining());
    if ((format == null ? isEastAsianDate(formatId) : DATE.matcher(symbols).matches())
        && number.signum() > 0
        && number.longValue() < SERIAL_DAY_MAX) {
      LocalDateTime time = dayZero.plusSeconds(Math.round(number.doubleValue() * DAY_SECONDS));
      return number.scale() <= 0 ? time.toLocalDate().toString() : time.toString();
    }
    if (number.scale() <= 0 && WHOLE.matcher(symbols).matches()) {
      return spelled(number.toPlainString(), tokens);
    }
    Matcher decimal = DECIMAL.matcher(symbols);
    return (decimal.matches()
            ? number.setScale(Math.max(number.scale(), decimal.group(1).length()))
            : number)
        .toPlainString();
  }

  /** ECMA-376 part 1, section 18.8.30. */
  private static boolean isEastAsianDate(int formatId) {
    return (formatId >= 27 && formatId <= 31)
        || formatId == 36
        || (formatId >= 50 && formatId <= 58);
  }

  /** Returns whether a format shows more than the text of a cell and padding. */
  static boolean addsToText(String format) {
    return format.length() <= FORMAT_LENGTH_MAX
        && format.contains("@")
        && !formattedText("", format).isBlank();
  }

  /** Applies the section for texts, which is the last one. */
  static String formattedText(String text, String format) {
    List<Token> tokens = sections(format).getLast();
    return hasOneValue(tokens) ? around(text, tokens) : text;
  }

  private static boolean hasOneValue(List<Token> tokens) {
    return tokens.stream().filter(Token::isValue).count() == 1;
  }

  private static String around(String value, List<Token> tokens) {
    return tokens.stream()
        .map(token -> token.isValue() ? value : token.text())
        .collect(Collectors.joining());
  }

  /** Returns the tokens of each section. The first one is for positive numbers. */
  private static List<List<Token>> sections(String format) {
    List<List<Token>> sections = new ArrayList<>();
    sections.add(new ArrayList<>());
    for (Matcher token = TOKEN.matcher(format); token.find(); ) {
      if (token.group().equals(";")) {
        sections.add(new ArrayList<>());
        continue;
      }
      for (int group = 1; group <= 3; group++) {
        if (token.group(group) != null) {
          sections.getLast().add(new Token(token.group(group), group < 3));
        }
      }
    }
    return sections;
  }

  /** Fills the placeholders from the right. The leftmost one takes the remaining digits. */
  private static String spelled(String digits, List<Token> tokens) {
    StringBuilder text = new StringBuilder();
    int remaining = digits.length();
    int fromLeftmost = 0;
    for (Token token : tokens.reversed()) {
      if (token.isLiteral() || !"0#".contains(token.text())) {
        text.insert(0, token.text());
        continue;
      }
      if (remaining > 0) {
        text.insert(0, digits.charAt(--remaining));
      } else if (token.text().equals("0")) {
        text.insert(0, '0');
      }
      fromLeftmost = text.length();
    }
    return text.insert(text.length() - fromLeftmost, digits, 0, remaining).toString();
  }
}
