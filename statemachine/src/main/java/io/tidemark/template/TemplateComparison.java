package io.tidemark.template;

import io.tidemark.period.Recurrence;
import java.util.ArrayList;
import java.util.List;

/** Compares the texts that two templates can print. */
final class TemplateComparison {

  private TemplateComparison() {}

  /**
   * One character of an ID.
   *
   * @param literal the character, or 0 if it may be any of the alphabet
   * @param optional whether a token of variable width may omit it
   */
  private record Position(char literal, AsciiSet alphabet, boolean optional) {

    boolean mayEqual(Position other) {
      return (literal != 0 && other.literal != 0)
          ? literal == other.literal
          : !alphabet.isDisjointFrom(other.alphabet);
    }
  }

  /**
   * Returns false only if no text matches both lists of tokens. Only alphabets and widths count, so
   * the work is bounded by the square of {@link Template#ID_LENGTH_MAX}.
   */
  static boolean overlap(List<Token> first, List<Token> second) {
    List<Position> a = positions(first);
    List<Position> b = positions(second);
    // Whether some text matches both the first i positions of a and the first j positions of b.
    boolean[][] matches = new boolean[a.size() + 1][b.size() + 1];
    for (int i = 0; i <= a.size(); i++) {
      for (int j = 0; j <= b.size(); j++) {
        matches[i][j] =
            (i == 0 && j == 0)
                || (i > 0 && matches[i - 1][j] && a.get(i - 1).optional())
                || (j > 0 && matches[i][j - 1] && b.get(j - 1).optional())
                || (i > 0 && j > 0 && matches[i - 1][j - 1] && a.get(i - 1).mayEqual(b.get(j - 1)));
      }
    }
    return matches[a.size()][b.size()];
  }

  /**
   * Returns whether the tokens differ only in the width of the value, and a text of either width
   * still determines its series, period and value.
   */
  static boolean differSafelyInWidth(List<Token> first, List<Token> second, Recurrence recurrence) {
    if (first.size() != second.size()) {
      return false;
    }
    List<Token> union = new ArrayList<>();
    for (int i = 0; i < first.size(); i++) {
      if (first.get(i) instanceof Token.Sequence a
          && second.get(i) instanceof Token.Sequence b
          && a.base() == b.base()) {
        int widthMin = Math.min(a.widthMin(), b.widthMin());
        int widthMax = Math.max(a.widthMax(), b.widthMax());
        union.add(new Token.Sequence(a.text(), widthMin, widthMax, a.base()));
      } else if (first.get(i).equals(second.get(i))) {
        union.add(first.get(i));
      } else {
        return false;
      }
    }
    try {
      UniquenessProof.require(union, recurrence);
      return true;
    } catch (MalformedTemplateException e) {
      return false;
    }
  }

  private static List<Position> positions(List<Token> tokens) {
    List<Position> positions = new ArrayList<>();
    for (Token token : tokens) {
      AsciiSet alphabet = token.alphabet();
      for (int i = 0; i < token.widthMax(); i++) {
        positions.add(
            token instanceof Token.Literal(String text)
                ? new Position(text.charAt(i), AsciiSet.of(text.substring(i, i + 1)), false)
                : new Position((char) 0, alphabet, i >= token.widthMin()));
      }
    }
    return positions;
  }
}
