package io.tidemark.node.register.document;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Warns about a ref, or another name that identifies a request, that was probably built wrongly.
 */
public final class MistakenRefs {

  /** What JavaScript, Java, Python, Go and SQL print for a missing value, as a whole word. */
  private static final Pattern MISSING_VALUE =
      Pattern.compile(
          "undefined|\\[object"
              + " Object]|(?<![\\p{L}\\p{N}])(?:null|NULL|None|nil|NaN)(?![\\p{L}\\p{N}])");

  private static final char BYTE_ORDER_MARK = 0xFEFF;

  private MistakenRefs() {}

  /**
   * Returns the warning, if any. It doesn't repeat the text, which may be personal data.
   *
   * @param noun what the text is, such as "ref"
   */
  public static Optional<String> warning(String noun, String text) {
    Matcher missing = MISSING_VALUE.matcher(text);
    if (missing.find()) {
      return Optional.of(
          "the %1$s contains '%2$s', which programs print for a missing value; all requests with this %1$s get the same ID, so check the code that builds it"
              .formatted(noun, missing.group()));
    }
    return !text.isEmpty() && (isBlank(text.charAt(0)) || isBlank(text.charAt(text.length() - 1)))
        ? Optional.of(
            "the %1$s begins or ends with whitespace, such as a line break; the same %1$s without it gets another ID, so trim new ones"
                .formatted(noun))
        : Optional.empty();
  }

  private static boolean isBlank(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == BYTE_ORDER_MARK;
  }
}
