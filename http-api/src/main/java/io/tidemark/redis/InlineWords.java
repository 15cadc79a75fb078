package io.tidemark.redis;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Splits an inline command into the words that Redis finds in it.
 *
 * <ol>
 *   <li>A quote can open anywhere in a word, and the closing one must end the word.
 *   <li>Double quotes have the escapes {@code \xHH}, {@code \n}, {@code \r}, {@code \t}, {@code \b}
 *       and {@code \a}. Before any other byte, the backslash is dropped.
 *   <li>Single quotes have only {@code \'}, and outside of quotes a backslash is an ordinary byte.
 * </ol>
 */
final class InlineWords {

  private static final String BLANKS = " \t\r";

  /** These separate words too, but don't end one that has no quotes. */
  private static final String ALL_BLANKS = BLANKS + "\013\f";

  private final String line;
  private final ByteArrayOutputStream word = new ByteArrayOutputStream();
  private int at;

  private InlineWords(String line) {
    this.line = line;
  }

  /**
   * Returns the words of a line.
   *
   * @param line one character for each byte, without the line feed
   */
  static List<byte[]> of(String line) throws MalformedCommandException {
    return new InlineWords(line).split();
  }

  private List<byte[]> split() throws MalformedCommandException {
    List<byte[]> words = new ArrayList<>();
    while (at < line.length()) {
      if (endsAt(ALL_BLANKS)) {
        at++;
      } else {
        readWord();
        words.add(word.toByteArray());
        word.reset();
      }
    }
    return words;
  }

  private void readWord() throws MalformedCommandException {
    while (!endsAt(BLANKS)) {
      char next = line.charAt(at++);
      if (next == '"' || next == '\'') {
        readQuoted(next);
        return;
      }
      word.write(next);
    }
  }

  private void readQuoted(char quote) throws MalformedCommandException {
    while (at < line.length() && line.charAt(at) != quote) {
      char next = line.charAt(at++);
      boolean escapes =
          next == '\\' && at < line.length() && (quote == '"' || line.charAt(at) == quote);
      word.write(escapes ? readEscaped() : next);
    }
    if (at++ == line.length() || !endsAt(ALL_BLANKS)) {
      throw new MalformedCommandException("unbalanced quotes in request");
    }
  }

  private int readEscaped() {
    char letter = line.charAt(at++);
    if (letter == 'x' && isHexDigit(at) && isHexDigit(at + 1)) {
      at += 2;
      return HexFormat.fromHexDigits(line, at - 2, at);
    }
    return switch (letter) {
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'b' -> '\b';
      case 'a' -> '\007';
      default -> letter;
    };
  }

  private boolean isHexDigit(int index) {
    return index < line.length() && HexFormat.isHexDigit(line.charAt(index));
  }

  /** Returns whether the line ends here, or has one of the blanks. */
  private boolean endsAt(String blanks) {
    return at == line.length() || blanks.indexOf(line.charAt(at)) >= 0;
  }
}
