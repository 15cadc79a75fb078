package io.tidemark.template;

import io.tidemark.period.Recurrence;
import io.tidemark.template.Token.Check;
import io.tidemark.template.Token.Date;
import io.tidemark.template.Token.Literal;
import java.util.List;
import java.util.Set;

/**
 * Proves that a template prints different strings for different (series, period, value), whatever
 * dates, random symbols, node names and epochs it prints. Rejects the template otherwise.
 *
 * <ol>
 *   <li>The value appears exactly once, in one base, either plain or permuted.
 *   <li>The date fields identify the period, or a day or month that lies in only one period.
 *       Two-digit years suffice because {@linkplain Template#prints only one century is printed}.
 *   <li>A string can be split into tokens in only one way. Scanning from the left, a fixed-width
 *       token ends after its width. A variable-width token ends at the first character outside its
 *       alphabet, provided that the next token can't begin with a character inside it. The same
 *       holds from the right. At most one token remains between the two scans, and it gets the
 *       remaining text.
 *   <li>By 3, the string determines what each token printed. By 2, the dates determine the period.
 *       By 1, the digits determine the value. The series is printed as it is.
 *   <li>Check digits, if any, cover all variable tokens, and distinguish all symbols of their
 *       alphabets. If their standard prescribes the surrounding format, that is required too.
 * </ol>
 */
final class UniquenessProof {

  /** The valid lengths of GS1 keys. */
  private static final Set<Integer> GS1_WIDTHS = Set.of(8, 12, 13, 14, 17, 18);

  private static final int CREDITOR_REFERENCE_WIDTH_MAX = 25;

  private UniquenessProof() {}

  /**
   * @throws MalformedTemplateException if one of the five properties does not hold
   */
  static void require(List<Token> tokens, Recurrence recurrence) throws MalformedTemplateException {
    requireOneValue(tokens);
    if (tokens.stream().filter(token -> token instanceof Token.Series).count() > 1) {
      throw new MalformedTemplateException("prints the series twice; leave one of them out");
    }
    requireDates(tokens, recurrence);
    requireOneDivision(tokens);
    requireStandard(tokens);
    requireCheckOverAll(tokens);
  }

  private static void requireOneValue(List<Token> tokens) throws MalformedTemplateException {
    long values = tokens.stream().filter(UniquenessProof::isValue).count();
    if (values == 0) {
      throw new MalformedTemplateException(
          "prints no value: without {seq} or {opaque:WIDTH} all IDs are the same");
    }
    if (values > 1) {
      throw new MalformedTemplateException("prints the value twice; leave one of them out");
    }
  }

  private static void requireDates(List<Token> tokens, Recurrence recurrence)
      throws MalformedTemplateException {
    TemplateDates dates = new TemplateDates(tokens, recurrence);
    if (dates.unit() != null) {
      return;
    }
    String cause = "";
    for (Token token : tokens) {
      if (cause.isEmpty() && token instanceof Date date && !dates.isConstant(date.field())) {
        cause = " ('%s' is not the same throughout a period)".formatted(date.text());
      }
    }
    throw new MalformedTemplateException(
        "prints the same for two periods of reset %s, whose values start again%s; write %s"
            .formatted(recurrence, cause, DateField.example(recurrence)));
  }

  private static void requireOneDivision(List<Token> tokens) throws MalformedTemplateException {
    int left = firstOpenFromLeft(tokens);
    int right = lastOpenFromRight(tokens);
    if (left < right) {
      throw new MalformedTemplateException(
          "%s and %s vary in width, and nothing separates them: two values could"
                  .formatted(tokens.get(left).text(), tokens.get(right).text())
              + " print the same; separate them with a character that they can't contain, or set a"
              + " width");
    }
  }

  /** Returns the index of the first token whose end is ambiguous when scanning from the left. */
  static int firstOpenFromLeft(List<Token> tokens) {
    for (int i = 0; i < tokens.size() - 1; i++) {
      Token token = tokens.get(i);
      if (!token.isFixedWidth() && !tokens.get(i + 1).first().isDisjointFrom(token.alphabet())) {
        return i;
      }
    }
    return tokens.size() - 1;
  }

  /** Returns the index of the last token whose start is ambiguous when scanning from the right. */
  static int lastOpenFromRight(List<Token> tokens) {
    for (int i = tokens.size() - 1; i > 0; i--) {
      Token token = tokens.get(i);
      if (!token.isFixedWidth() && !tokens.get(i - 1).last().isDisjointFrom(token.alphabet())) {
        return i;
      }
    }
    return 0;
  }

  private static void requireCheckOverAll(List<Token> tokens) throws MalformedTemplateException {
    int place = -1;
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.get(i) instanceof Check) {
        if (place >= 0) {
          throw new MalformedTemplateException("has two checks; leave one of them out");
        }
        place = i;
      }
    }
    for (int i = 0; place >= 0 && i < tokens.size(); i++) {
      Token token = tokens.get(i);
      if (token instanceof Literal || i == place) {
        continue;
      }
      Check check = (Check) tokens.get(place);
      if (i > place && !check.checksum().isInFront()) {
        throw new MalformedTemplateException(
            "%s comes after %s, which covers only the text before it; move the check to the end"
                .formatted(token.text(), check.text()));
      }
      requireDistinguishable(check, token);
    }
  }

  /** Checks the format that the checksum's standard prescribes for the whole ID. */
  private static void requireStandard(List<Token> tokens) throws MalformedTemplateException {
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.get(i) instanceof Check(_, Checksum checksum)) {
        switch (checksum) {
          case LUHN, MOD97, DAMM, VERHOEFF -> {}
          case GS1 -> requireGs1Key(tokens, i);
          case RF -> requireCreditorReference(tokens, i);
        }
      }
    }
  }

  private static void requireGs1Key(List<Token> tokens, int place)
      throws MalformedTemplateException {
    int digits = widthMax(tokens);
    if (place < tokens.size() - 1
        || !tokens.stream()
            .allMatch(t -> t.isFixedWidth() && t.alphabet().isWithin(AsciiSet.DIGITS))
        || !GS1_WIDTHS.contains(digits)) {
      throw new MalformedTemplateException(
          "is no GTIN, EAN, GLN or SSCC, which has 8, 12, 13, 14, 17 or 18 digits and nothing else,"
              + " with {check:gs1} at the end; for example 400638{seq:6}{check:gs1}");
    }
  }

  private static void requireCreditorReference(List<Token> tokens, int place)
      throws MalformedTemplateException {
    AsciiSet alphabet = Checksum.RF.alphabet();
    if (place != 1
        || !tokens.getFirst().text().equals(Checksum.PREFIX_OF_RF)
        || !tokens.stream().allMatch(t -> t.alphabet().isWithin(alphabet))) {
      throw new MalformedTemplateException(
          "is no RF creditor reference, which has digits and upper-case letters after"
              + " RF{check:rf}; for example RF{check:rf}{seq:8}");
    }
    if (widthMax(tokens) > CREDITOR_REFERENCE_WIDTH_MAX) {
      throw new MalformedTemplateException(
          "may print %d characters, and an RF creditor reference has %d at most; give widths"
              .formatted(widthMax(tokens), CREDITOR_REFERENCE_WIDTH_MAX));
    }
  }

  private static int widthMax(List<Token> tokens) {
    return tokens.stream().mapToInt(Token::widthMax).sum();
  }

  private static void requireDistinguishable(Check check, Token token)
      throws MalformedTemplateException {
    Checksum checksum = check.checksum();
    if (token instanceof Token.Node && checksum == Checksum.MOD97) {
      return; // Hyphens and dots are ignored, but all letters of a node name are distinguished.
    }
    if (token instanceof Token.Series && checksum == Checksum.MOD97) {
      return; // The check covers the letters and digits of a series, but not their case.
    }
    if (!token.alphabet().isWithin(checksum.alphabet())) {
      throw new MalformedTemplateException(
          "%s reads only digits, but %s prints more; use {check:mod97} or base10"
              .formatted(check.text(), token.text()));
    }
    if (checksum == Checksum.MOD97 && hasBothCases(token.alphabet())) {
      throw new MalformedTemplateException(
          "%s takes upper and lower case for the same, but %s prints both; use base36 or base32"
              .formatted(check.text(), token.text()));
    }
  }

  private static boolean hasBothCases(AsciiSet alphabet) {
    for (char c = 'A'; c <= 'Z'; c++) {
      if (alphabet.contains(c) && alphabet.contains((char) (c - 'A' + 'a'))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isValue(Token token) {
    return token instanceof Token.Sequence || token instanceof Token.Opaque;
  }
}
