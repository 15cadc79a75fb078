package io.tidemark.template;

import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The rules for a template's literal text. People must be able to see and retype every character,
 * and software that trims or normalizes text must leave an ID unchanged.
 */
final class LiteralText {

  /** Letters, marks, numbers, punctuation and symbols, except those that have no glyph. */
  private static final Pattern VISIBLE =
      Pattern.compile(
          "[\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}&&[^\\x{34F}\\x{115F}\\x{1160}\\x{17B4}\\x{17B5}"
              + "\\x{180B}-\\x{180F}\\x{2800}\\x{3164}\\x{FE00}-\\x{FE0F}\\x{FFA0}\\x{FFFC}\\x{FFFD}"
              + "\\x{1D159}\\x{E0100}-\\x{E01EF}]]");

  /** A combining mark that would attach to a token's output, a digit or a separator. */
  private static final Pattern STRAY_MARK = Pattern.compile("(?<![\\p{L}\\p{M}])\\p{M}");

  private LiteralText() {}

  static boolean isPrintable(int codePoint) {
    return codePoint < 0x80
        ? codePoint >= ' ' && codePoint < 0x7f
        : VISIBLE.matcher(Character.toString(codePoint)).matches();
  }

  /** Returns whether the text has only ASCII characters other than the space. */
  static boolean isPlain(String text) {
    return text.chars().allMatch(c -> c > ' ' && c < 0x7f);
  }

  /** Checks the rules that concern several characters, which may be in adjacent literals. */
  static void require(List<Token> tokens) throws MalformedTemplateException {
    StringBuilder outline = new StringBuilder();
    tokens.forEach(token -> outline.append(token instanceof Token.Literal ? token.text() : "0"));
    String text = outline.toString();
    if (isPlain(text)) {
      return;
    }
    if (text.startsWith(" ") || text.endsWith(" ") || text.contains("  ")) {
      throw new MalformedTemplateException(
          "prints a leading, trailing or double space, which is easily lost; remove it");
    }
    if (!Normalizer.isNormalized(text, Normalizer.Form.NFC)) {
      throw new MalformedTemplateException(
          "is not in Unicode normalization form C; write accented letters as single characters");
    }
    if (STRAY_MARK.matcher(text).find()) {
      throw new MalformedTemplateException(
          "has a combining mark that follows no letter; remove it");
    }
  }
}
