package io.tidemark.template;

import java.text.Normalizer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the IDs of a template that a string may mean if it was typed by hand or stored as a number
 * in a spreadsheet. It tolerates:
 *
 * <ol>
 *   <li>wrong case, and confusion within {@code 0 O o} or {@code 1 I i L l}, or of Greek and
 *       Cyrillic letters with the Latin ones that they resemble;
 *   <li>missing or extra leading zeros in the value, and an extra one in an unpadded month or day;
 *   <li>if that finds nothing, different or missing separators.
 * </ol>
 *
 * <p>A series is always taken as typed. An ambiguous string yields all candidates. Wrong check
 * digits rule a candidate out, unless it differs from the string only by substituted characters. An
 * instance handles one string and is not thread-safe.
 */
final class TemplateSpelling {

  /** A string with more candidates than this yields none. */
  private static final int FOUND_MAX = 8;

  /** A search that takes more steps than this yields no candidates. */
  private static final int STEPS_MAX = 5_000;

  private static final List<String> LOOK_ALIKE = List.of("0Oo", "1IiLl");

  /** Greek and Cyrillic capitals, and at the same index the Latin capital that each resembles. */
  private static final String FOREIGN_CAPITALS = "ΑΒΕΖΗΙΚΜΝΟΡΤΥΧАВЕКМНОРСТХ";

  private static final String LATIN_CAPITALS = "ABEZHIKMNOPTYXABEKMHOPCTX";

  private static final String SEPARATORS = " \n-_/:|";

  /** Which errors the search tolerates. */
  private enum Leniency {
    SYMBOLS,
    SEPARATORS,
    /**
     * Letters that are valid in the template may also mean digits; only check digits can decide.
     */
    CHECKED_SYMBOLS
  }

  private final List<Token> tokens;
  private final Function<String, Optional<PrintedId>> reader;
  private final String typed;
  private final Leniency leniency;
  private final boolean hasCapitals;
  private final Set<String> valid = new LinkedHashSet<>();
  private final Set<String> invalid = new LinkedHashSet<>();
  private int steps;

  private TemplateSpelling(
      List<Token> tokens,
      Function<String, Optional<PrintedId>> reader,
      String typed,
      Leniency leniency) {
    this.tokens = tokens;
    this.reader = reader;
    this.typed = Normalizer.normalize(typed, Normalizer.Form.NFC);
    this.leniency = leniency;
    this.hasCapitals = typed.chars().anyMatch(c -> c >= 'A' && c <= 'Z');
  }

  /**
   * Returns the IDs that a string may mean.
   *
   * @param reader parses exactly the strings that the tokens print
   * @return the string itself if it is a valid ID
   */
  static Set<String> of(
      List<Token> tokens, Function<String, Optional<PrintedId>> reader, String typed) {
    Optional<PrintedId> exact = reader.apply(typed);
    if (exact.isPresent() && exact.get().check() != PrintedId.Check.INVALID) {
      return Set.of(typed);
    }
    TemplateSpelling symbols = new TemplateSpelling(tokens, reader, typed, Leniency.SYMBOLS);
    Set<String> found = symbols.found();
    if (found.isEmpty()) {
      return new TemplateSpelling(tokens, reader, typed, Leniency.SEPARATORS).found();
    }
    if (!symbols.valid.isEmpty()) {
      return found;
    }
    Set<String> checked =
        new TemplateSpelling(tokens, reader, typed, Leniency.CHECKED_SYMBOLS).found();
    return checked.size() == 1 ? checked : found;
  }

  private Set<String> found() {
    int widthMin = tokens.stream().mapToInt(Token::widthMin).sum();
    if (!typed.isEmpty()
        && typed.length() < widthMin
        && tokens.stream().noneMatch(token -> token instanceof Token.Series)
        && typed.chars().allMatch(c -> c >= '0' && c <= '9')) {
      accept(
          "0".repeat(widthMin - typed.length())
              + typed); // A spreadsheet may have dropped the zeros.
    }
    next(0, 0, new StringBuilder());
    if (steps > STEPS_MAX || valid.size() > FOUND_MAX) {
      return Set.of();
    }
    return valid.isEmpty() ? invalid : valid;
  }

  private void accept(String id) {
    Optional<PrintedId> read = reader.apply(id);
    if (read.isEmpty()) {
      return;
    }
    if (read.get().check() != PrintedId.Check.INVALID) {
      valid.add(id);
    } else if (id.length() == typed.length() && leniency == Leniency.SYMBOLS) {
      invalid.add(id);
    }
  }

  /** Matches the token at the index; {@code id} holds the output of the preceding tokens. */
  private void next(int index, int from, StringBuilder id) {
    if (++steps > STEPS_MAX || valid.size() > FOUND_MAX) {
      return;
    }
    if (index == tokens.size()) {
      if (from == typed.length()) {
        accept(id.toString());
      }
      return;
    }
    int length = id.length();
    if (tokens.get(index) instanceof Token.Literal(String literal)) {
      int end = literalEnd(literal, from);
      if (end >= 0) {
        next(index + 1, end, id.append(literal));
      }
    } else {
      take(index, from, length, id);
    }
    id.setLength(length);
  }

  /** Matches a literal at the offset and returns its end, or -1 if it does not match. */
  private int literalEnd(String literal, int from) {
    int at = from;
    for (int i = 0; i < literal.length(); i++) {
      char c = literal.charAt(i);
      boolean separates = !isLetterOrDigit(c);
      int begin = separates ? at : skipped(at);
      if (begin < typed.length() && folded(typed.charAt(begin)) == folded(c)) {
        at = begin + 1;
      } else if (!separates || leniency != Leniency.SEPARATORS) {
        return -1;
      }
    }
    return at;
  }

  /**
   * Tries both ending the token that began at {@code start} in the ID, and adding a symbol to it.
   */
  private void take(int index, int from, int start, StringBuilder id) {
    if (++steps > STEPS_MAX) {
      return;
    }
    Token token = tokens.get(index);
    int length = id.length();
    int width = length - start;
    boolean isValue = token instanceof Token.Sequence;
    if (width >= (isValue ? 1 : token.widthMin())) {
      String symbols = id.substring(start);
      if (token instanceof Token.Sequence sequence) {
        id.replace(start, length, padded(sequence, symbols));
      } else if (token instanceof Token.Date
          && width > token.widthMin()
          && symbols.startsWith("0")) {
        id.deleteCharAt(start);
      }
      next(index + 1, from, id);
      id.replace(start, id.length(), symbols);
    }
    boolean isOneWord = isValue || !token.isFixedWidth();
    int at = isOneWord && width > 0 ? from : skipped(from);
    if (at == typed.length() || (width == token.widthMax() && !isValue)) {
      return;
    }
    char c = typed.charAt(at);
    boolean isLiteral = token instanceof Token.Series && token.alphabet().contains(c);
    String candidates = isLiteral ? String.valueOf(c) : candidates(token.alphabet(), c);
    for (int i = 0; i < candidates.length(); i++) {
      take(index, at + 1, start, id.append(candidates.charAt(i)));
      id.setLength(length);
    }
  }

  /** Gives a value the leading zeros that the template prints. */
  private static String padded(Token.Sequence token, String symbols) {
    char zero = token.base().symbol(0);
    int first = 0;
    while (first < symbols.length() - 1 && symbols.charAt(first) == zero) {
      first++;
    }
    int zeros = Math.max(0, token.widthMin() - (symbols.length() - first));
    return String.valueOf(zero).repeat(zeros) + symbols.substring(first);
  }

  /** Skips extra separators, except at the start of the string. */
  private int skipped(int from) {
    int at = from;
    while (leniency == Leniency.SEPARATORS
        && at > 0
        && at < typed.length()
        && SEPARATORS.indexOf(typed.charAt(at)) >= 0) {
      at++;
    }
    return at;
  }

  /** Returns the symbols of the alphabet that a typed character may mean. */
  private String candidates(AsciiSet alphabet, char c) {
    char other = otherCase(c);
    boolean isPrinted = alphabet.contains(c);
    boolean isFolded = !isPrinted && other != c && alphabet.contains(other);
    StringBuilder candidates = new StringBuilder();
    if (isPrinted || isFolded) {
      candidates.append(isPrinted ? c : other);
    }
    // An l among capitals may just as well be a 1. In a case-sensitive alphabet, the other case is
    // no more likely than a look-alike.
    boolean isDoubtful =
        isFolded
            && ((hasCapitals && c >= 'a') || (alphabet.contains('a') && alphabet.contains('A')));
    for (String alike : LOOK_ALIKE) {
      if (alike.indexOf(c) >= 0) {
        String others =
            candidates.isEmpty() || isDoubtful
                ? alike
                : leniency == Leniency.CHECKED_SYMBOLS ? alike.substring(0, 1) : "";
        others
            .chars()
            .filter(
                a -> alphabet.contains((char) a) && candidates.indexOf(Character.toString(a)) < 0)
            .forEach(a -> candidates.append((char) a));
      }
    }
    return candidates.toString();
  }

  /** Maps case variants and look-alikes to one character, for comparing literals. */
  private static char folded(char c) {
    if (c > 0x7f) {
      char capital = Character.toUpperCase(c);
      int foreign = FOREIGN_CAPITALS.indexOf(capital);
      return foreign < 0 ? capital : folded(LATIN_CAPITALS.charAt(foreign));
    }
    for (String alike : LOOK_ALIKE) {
      if (alike.indexOf(c) >= 0) {
        return alike.charAt(0);
      }
    }
    return c >= 'A' && c <= 'Z' ? otherCase(c) : c;
  }

  private static char otherCase(char c) {
    boolean isLetter = (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
    return isLetter ? (char) (c ^ 0x20) : c;
  }

  private static boolean isLetterOrDigit(char c) {
    return Character.isLetterOrDigit(c) || Character.isSurrogate(c);
  }
}
