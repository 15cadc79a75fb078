package io.tidemark.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Parses a template into tokens. An instance parses one template and is not thread-safe. */
final class TemplateParser {

  private static final int RANDOM_WIDTH_MAX = 32;

  private static final String TOKENS =
      "{seq}, {opaque:WIDTH}, {series}, {date:PATTERN}, {check:NAME}, {rand:WIDTH}, {node} or"
          + " {epoch}";

  private static final String BASES = "base10, base16, base27, base32, base36, base58 or base62";

  private final String text;
  private final List<Token> tokens = new ArrayList<>();
  private final StringBuilder literal = new StringBuilder();

  private TemplateParser(String text) {
    this.text = text;
  }

  static List<Token> parse(String text) throws MalformedTemplateException {
    TemplateParser parser = new TemplateParser(text);
    parser.parse();
    LiteralText.require(parser.tokens);
    return List.copyOf(parser.tokens);
  }

  private void parse() throws MalformedTemplateException {
    int at = 0;
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == '{') {
        int end = text.indexOf('}', at);
        if (end < 0) {
          throw at(at, "'{' is not closed; write one of " + TOKENS);
        }
        endLiteral();
        token(at, text.substring(at, end + 1));
        at = end + 1;
        continue;
      }
      literal(at, c);
      at++;
    }
    endLiteral();
  }

  private void literal(int at, char c) throws MalformedTemplateException {
    if (c == '}') {
      throw at(at, "'}' closes nothing, and braces can't be printed");
    }
    boolean endsPair = at > 0 && Character.isSurrogatePair(text.charAt(at - 1), c);
    if (!endsPair && !LiteralText.isPrintable(text.codePointAt(at))) {
      throw at(
          at,
          "U+%04X is invisible, a control character or unassigned; remove it"
              .formatted(text.codePointAt(at)));
    }
    literal.append(c);
  }

  private void endLiteral() {
    if (!literal.isEmpty()) {
      tokens.add(new Token.Literal(literal.toString()));
      literal.setLength(0);
    }
  }

  private void token(int at, String written) throws MalformedTemplateException {
    String inside = written.substring(1, written.length() - 1);
    int colon = inside.indexOf(':');
    String name = colon < 0 ? inside : inside.substring(0, colon);
    String options = colon < 0 ? "" : inside.substring(colon + 1);
    switch (name) {
      case "seq" -> tokens.add(sequence(at, written, options));
      case "opaque" -> tokens.add(opaque(at, written, options));
      case "date" -> date(at + "{date:".length(), options);
      case "check" -> tokens.add(check(at, written, options));
      case "rand" -> tokens.add(random(at, written, options));
      case "series" -> tokens.add(new Token.Series(without(at, written, options)));
      case "node" -> tokens.add(new Token.Node(without(at, written, options)));
      case "epoch" -> tokens.add(new Token.Epoch(without(at, written, options)));
      default -> throw at(at, "%s is unknown; write one of %s".formatted(written, TOKENS));
    }
  }

  private static String without(int at, String written, String options)
      throws MalformedTemplateException {
    if (!options.isEmpty()) {
      throw at(at, "%s takes no options".formatted(written));
    }
    return written;
  }

  /**
   * Parses {@code {seq}}, {@code {seq:8}} or {@code {seq:8+}}, each optionally followed by a base.
   */
  private static Token sequence(int at, String written, String options)
      throws MalformedTemplateException {
    Options read = Options.of(at, written, options);
    NumberBase base = read.base();
    if (read.width() == 0) {
      return new Token.Sequence(written, 1, base.widthMax(), base);
    }
    if (read.width() > base.widthMax()) {
      throw at(
          at,
          "%s is wider than any value: no value has more than %d symbols in %s"
              .formatted(written, base.widthMax(), base.word()));
    }
    int widthMax = read.grows() ? base.widthMax() : read.width();
    return new Token.Sequence(written, read.width(), widthMax, base);
  }

  private static Token opaque(int at, String written, String options)
      throws MalformedTemplateException {
    Options read = Options.of(at, written, options);
    if (read.width() == 0 || read.grows()) {
      throw at(
          at,
          "%s needs a fixed width, because it permutes all numbers of it; such as {opaque:10}"
              .formatted(written));
    }
    if (read.base().capacity(read.width()) == Long.MAX_VALUE) {
      throw at(
          at,
          "%s is too wide; at most %d symbols of %s can be permuted"
              .formatted(written, read.base().widthMax() - 1, read.base().word()));
    }
    return new Token.Opaque(written, read.width(), read.base());
  }

  private static Token random(int at, String written, String options)
      throws MalformedTemplateException {
    Options read = Options.of(at, written, options);
    if (read.width() == 0 || read.grows() || read.width() > RANDOM_WIDTH_MAX) {
      throw at(
          at,
          "%s needs a fixed width from 1 to %d, such as {rand:6}"
              .formatted(written, RANDOM_WIDTH_MAX));
    }
    return new Token.Random(written, read.width(), read.base());
  }

  private static Token check(int at, String written, String options)
      throws MalformedTemplateException {
    Optional<Checksum> checksum = Checksum.of(options);
    if (checksum.isEmpty()) {
      throw at(
          at,
          "%s names no check; write luhn, mod97, damm, verhoeff, gs1 (of GTIN, EAN-13 and SSCC) or rf (ISO 11649)"
              .formatted(written));
    }
    return new Token.Check(written, checksum.get());
  }

  /** Adds a token for each field of a date pattern and for each literal between them. */
  private void date(int begin, String pattern) throws MalformedTemplateException {
    if (pattern.isEmpty()) {
      throw at(begin, "{date} needs a pattern, such as {date:yyyyMMdd}");
    }
    int at = 0;
    while (at < pattern.length()) {
      char c = pattern.charAt(at);
      if (c == '\'') {
        at = quoted(begin, pattern, at);
      } else if (isLetter(c)) {
        int end = at;
        while (end < pattern.length() && pattern.charAt(end) == c) {
          end++;
        }
        endLiteral();
        tokens.add(field(begin + at, pattern.substring(at, end)));
        at = end;
      } else if ("[]{}#".indexOf(c) >= 0) {
        throw at(begin + at, "'%c' can't be part of a date pattern".formatted(c));
      } else {
        literal(begin + at, c);
        at++;
      }
    }
    endLiteral();
  }

  /** Parses text in single quotes. Two consecutive quotes mean one literal quote. */
  private int quoted(int begin, String pattern, int open) throws MalformedTemplateException {
    int at = open + 1;
    if (at < pattern.length() && pattern.charAt(at) == '\'') {
      literal(begin + at, '\'');
      return at + 1;
    }
    while (at < pattern.length()) {
      boolean quote = pattern.charAt(at) == '\'';
      boolean doubled = quote && at + 1 < pattern.length() && pattern.charAt(at + 1) == '\'';
      if (quote && !doubled) {
        return at + 1;
      }
      literal(begin + at, pattern.charAt(at));
      at += doubled ? 2 : 1;
    }
    throw at(begin + open, "a quote is not closed");
  }

  private static Token field(int at, String letters) throws MalformedTemplateException {
    if (letters.equals("M") || letters.equals("d")) {
      return new Token.Date(letters, letters.equals("M") ? DateField.MONTH : DateField.DAY, 1);
    }
    Optional<DateField> field = DateField.of(letters);
    if (field.isPresent()) {
      return new Token.Date(letters, field.get(), field.get().width());
    }
    throw at(at, "'%s' %s".formatted(letters, reasonAgainst(letters.charAt(0))));
  }

  /** Explains why a {@code java.time} pattern letter is not supported. */
  private static String reasonAgainst(char letter) {
    return switch (letter) {
      case 'y', 'u', 'Y', 'F', 'f' ->
          "is neither four digits nor two; write yyyy or yy, YYYY or YY for the year of an ISO"
              + " week, FFFF or FF and ffff or ff for where a fiscal year begins and ends";
      case 'M', 'd', 'H', 'D', 'w', 'Q' ->
          "is text or has an unsupported width; write M, MM, d, dd, HH, DDD, ww or Q";
      case 'h', 'K', 'a', 'B', 'k' ->
          "is a 12-hour clock or counts from 1, so that two hours could look the same; write HH";
      case 'L', 'E', 'e', 'c', 'G', 'q' ->
          "depends on a language or a region; write numbers: yyyy, MM, dd, HH, DDD, YYYY, ww or Q";
      case 'm' -> "is the minute, which is finer than any period; write MM for the month";
      case 's', 'S', 'n', 'N', 'A' ->
          "is finer than any period; a sequence resets at most once an hour";
      case 'X', 'x', 'Z', 'z', 'O', 'V', 'v' ->
          "is a zone or an offset; a period has one label, also the hour that is repeated when"
              + " summer time ends";
      default ->
          "is no date field; write yyyy, MM, dd, HH, DDD, YYYY, ww, Q, FFFF or ffff, text in"
              + " quotes";
    };
  }

  private static boolean isLetter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
  }

  /** Creates an exception that reports the 1-based position. */
  private static MalformedTemplateException at(int index, String reason) {
    return new MalformedTemplateException("at character %d: %s".formatted(index + 1, reason));
  }

  /**
   * The options after a token's name.
   *
   * @param width 0 if none is given
   * @param grows whether the width may be exceeded
   */
  private record Options(int width, boolean grows, NumberBase base) {

    static Options of(int at, String written, String options) throws MalformedTemplateException {
      if (options.isEmpty() && written.indexOf(':') < 0) {
        return new Options(0, false, NumberBase.BASE10);
      }
      int colon = options.indexOf(':');
      String first = colon < 0 ? options : options.substring(0, colon);
      String digits = first.endsWith("+") ? first.substring(0, first.length() - 1) : first;
      boolean isWidth = digits.matches("[1-9][0-9]?");
      String base = isWidth ? (colon < 0 ? "base10" : options.substring(colon + 1)) : options;
      Optional<NumberBase> known = NumberBase.of(base.toLowerCase(Locale.ROOT));
      if (known.isEmpty()) {
        throw at(
            at,
            "%s: '%s' is neither a width of 1 to 99 nor one of %s".formatted(written, base, BASES));
      }
      return new Options(
          isWidth ? Integer.parseInt(digits) : 0, isWidth && first.endsWith("+"), known.get());
    }

    private static MalformedTemplateException at(int index, String reason) {
      return TemplateParser.at(index, reason);
    }
  }
}
