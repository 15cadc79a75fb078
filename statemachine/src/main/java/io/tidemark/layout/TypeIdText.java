package io.tidemark.layout;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The text of a TypeID (specification 0.3): a prefix, an underscore, and the bits of a UUID in 26
 * symbols of base 32, lower case. Without a prefix there is no underscore.
 */
public final class TypeIdText {

  /** The maximum length of a prefix. */
  public static final int PREFIX_LENGTH_MAX = 63;

  private static final char SEPARATOR = '_';

  private TypeIdText() {}

  /**
   * The fields of a TypeID.
   *
   * @param prefix may be empty
   * @param uuid the bits of the UUID
   */
  public record Parts(String prefix, Bits128 uuid) {}

  /** Returns whether a prefix matches {@code ([a-z]([a-z_]*[a-z])?)?} and is not too long. */
  public static boolean isPrefix(String text) {
    if (text.isEmpty()) {
      return true;
    }
    return text.length() <= PREFIX_LENGTH_MAX
        && text.charAt(0) != SEPARATOR
        && text.charAt(text.length() - 1) != SEPARATOR
        && text.chars().allMatch(c -> (c >= 'a' && c <= 'z') || c == SEPARATOR);
  }

  /**
   * Formats a TypeID from a prefix and the two halves of a UUID.
   *
   * @param prefix must satisfy {@link #isPrefix}
   */
  public static String format(String prefix, long most, long least) {
    int start = prefix.isEmpty() ? 0 : prefix.length() + 1;
    byte[] text = new byte[start + UlidText.LENGTH];
    if (start > 0) {
      System.arraycopy(prefix.getBytes(StandardCharsets.ISO_8859_1), 0, text, 0, start - 1);
      text[start - 1] = SEPARATOR;
    }
    UlidText.writeLowerCase(most, least, text, start);
    return new String(text, StandardCharsets.ISO_8859_1);
  }

  /**
   * Parses what {@link #format} writes, for any UUID version. As the specification requires, it
   * rejects upper case and look-alike symbols.
   */
  public static Optional<Parts> parse(String text) {
    int start = text.length() - UlidText.LENGTH;
    if (start < 0 || start == 1 || (start > 0 && text.charAt(start - 1) != SEPARATOR)) {
      return Optional.empty();
    }
    String prefix = start == 0 ? "" : text.substring(0, start - 1);
    String suffix = text.substring(start);
    return isPrefix(prefix) && suffix.chars().allMatch(TypeIdText::isStrict)
        ? UlidText.parse(suffix).map(uuid -> new Parts(prefix, uuid))
        : Optional.empty();
  }

  /** Returns false for the upper-case and look-alike symbols that only lenient base 32 accepts. */
  private static boolean isStrict(int symbol) {
    return !(symbol >= 'A' && symbol <= 'Z') && symbol != 'i' && symbol != 'l' && symbol != 'o';
  }
}
