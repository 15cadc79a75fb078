package io.tidemark.layout;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Undoes the changes that an ID suffers when it is copied from a document or a chat, or stored in a
 * spreadsheet. Only removes or normalizes characters that no ID contains.
 */
public final class CopiedText {

  /** Pairs of opening and closing delimiters. */
  private static final List<String> WRAPPINGS = List.of("\"\"", "''", "``", "<>", "()", "[]", "{}");

  /** How shells and drivers show IDs, such as {@code ObjectId("68bc38698a1f0d3b2c41e907")}. */
  private static final Pattern CALL = Pattern.compile("[A-Za-z]+\\(([^()]*)\\)");

  /** A spreadsheet's formula for a text: {@code ="00000001"}. */
  private static final Pattern FORMULA = Pattern.compile("=(['\"].*)", Pattern.DOTALL);

  private static final String STRAY_LEADING = "'\"#";
  private static final String STRAY_TRAILING = "'\".,;:!?";

  private static final String DASHES = "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\ufe58\ufe63";
  private static final String APOSTROPHES = "\u2018\u2019\u201a\u201b\u2032\u02bc";
  private static final String QUOTES = "\u201c\u201d\u201e\u201f\u2033\u00ab\u00bb\u2039\u203a";

  /** Fullwidth forms of ASCII characters, as East Asian keyboards type them. */
  private static final char FULLWIDTH_FIRST = '\uff01';

  private static final char FULLWIDTH_LAST = '\uff5e';

  /** Thousands, or lakhs and crores, with one separator throughout. */
  private static final Pattern GROUPED =
      Pattern.compile("[1-9]\\d{0,2}([,.' _])\\d{3}(?:\\1\\d{3})*|[1-9]\\d?(?:,\\d{2})+,\\d{3}");

  private static final Pattern WHOLE_FRACTION = Pattern.compile("(\\d|\\d.*\\d)([.,])0+");

  private static final Pattern SCIENTIFIC =
      Pattern.compile("([1-9])(?:[.,](\\d+))?[eE](\\+?)(\\d{1,2})");

  /** Spreadsheets keep at least six digits when they round a number. */
  private static final int DIGITS_KEPT_MIN = 6;

  /** Callers repeat their work for each form. */
  private static final int FORMS_MAX = 10;

  /** After this many forms, a run of stray characters is one layer. */
  private static final int SINGLE_STRAY_FORMS_MAX = 5;

  private CopiedText() {}

  /**
   * Returns the text with successive layers of quotes, brackets and punctuation removed. The first
   * element is the whole text, with characters normalized and invisible ones removed. There are at
   * most ten.
   */
  public static List<String> forms(String text) {
    List<String> forms = new ArrayList<>();
    String form = normalized(text).strip();
    while (!form.isEmpty()
        && forms.size() < FORMS_MAX
        && (forms.isEmpty() || !form.equals(forms.getLast()))) {
      forms.add(form);
      form = unwrapped(form, forms.size() < SINGLE_STRAY_FORMS_MAX ? 1 : form.length()).strip();
    }
    return forms;
  }

  /**
   * Maps characters to ASCII where possible. All spaces become a space, other whitespace a newline.
   */
  private static String normalized(String text) {
    StringBuilder normalized = new StringBuilder(text.length());
    text.codePoints().forEach(c -> append(normalized, c));
    return normalized.toString();
  }

  private static void append(StringBuilder normalized, int c) {
    if (c > ' ' && c < 127) {
      normalized.append((char) c);
    } else if (Character.isSpaceChar(c)) {
      normalized.append(' ');
    } else if (Character.isWhitespace(c)) {
      normalized.append('\n');
    } else if (DASHES.indexOf(c) >= 0) {
      normalized.append('-');
    } else if (APOSTROPHES.indexOf(c) >= 0) {
      normalized.append('\'');
    } else if (QUOTES.indexOf(c) >= 0) {
      normalized.append('"');
    } else if (c >= FULLWIDTH_FIRST && c <= FULLWIDTH_LAST) {
      normalized.append((char) (c - FULLWIDTH_FIRST + '!'));
    } else if (Character.isDigit(c)) {
      normalized.append(Character.digit(c, 10));
    } else if (Character.getType(c) != Character.FORMAT && !Character.isISOControl(c)) {
      normalized.appendCodePoint(c);
    }
  }

  private static String unwrapped(String text, int straysMax) {
    int last = text.length() - 1;
    if (last > 0) {
      String ends = "" + text.charAt(0) + text.charAt(last);
      if (WRAPPINGS.contains(ends)) {
        return text.substring(1, last);
      }
    }
    for (Pattern wrapping : List.of(CALL, FORMULA)) {
      Matcher wrapped = wrapping.matcher(text);
      if (wrapped.matches()) {
        return wrapped.group(1);
      }
    }
    int strays = 0;
    while (strays < straysMax && STRAY_LEADING.indexOf(text.charAt(strays)) >= 0) {
      strays++;
    }
    if (strays > 0) {
      return text.substring(strays);
    }
    while (strays < straysMax && STRAY_TRAILING.indexOf(text.charAt(last - strays)) >= 0) {
      strays++;
    }
    return text.substring(0, text.length() - strays);
  }

  /**
   * Returns the integers that a formatted number may mean, in decimal digits with leading zeros
   * preserved. {@code 1.000} may be 1 or 1000. A number that lost digits, such as {@code
   * 1.23457E+15}, yields none.
   */
  public static Set<String> numbers(String form) {
    Set<String> numbers = new LinkedHashSet<>();
    addWhole(form, numbers);
    Matcher fraction = WHOLE_FRACTION.matcher(form);
    if (fraction.matches() && !fraction.group(1).contains(fraction.group(2))) {
      addWhole(fraction.group(1), numbers);
    }
    Matcher scientific = SCIENTIFIC.matcher(form);
    if (scientific.matches()) {
      addScientific(scientific, numbers);
    }
    return numbers;
  }

  private static void addWhole(String text, Set<String> numbers) {
    if (isDigits(text)) {
      numbers.add(text);
    } else if (GROUPED.matcher(text).matches()) {
      numbers.add(text.replaceAll("\\D", ""));
    }
  }

  /** Returns whether the text is non-empty and contains only decimal digits. */
  public static boolean isDigits(String text) {
    return !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  private static void addScientific(Matcher scientific, Set<String> numbers) {
    String fraction = scientific.group(2) == null ? "" : scientific.group(2);
    if (fraction.isEmpty() && scientific.group(3).isEmpty()) {
      return; // Text like 1E5 is more likely a number in another base.
    }
    int zeros = Integer.parseInt(scientific.group(4)) - fraction.length();
    String digits = scientific.group(1) + fraction;
    boolean shortened = fraction.isEmpty() || !fraction.endsWith("0");
    if (zeros > 0 && shortened && digits.length() + zeros <= DIGITS_KEPT_MIN) {
      numbers.add(digits + "0".repeat(zeros));
    } else if (zeros <= 0) {
      int whole = digits.length() + zeros;
      if (whole > 0 && digits.substring(whole).chars().allMatch(c -> c == '0')) {
        numbers.add(digits.substring(0, whole));
      }
    }
  }
}
