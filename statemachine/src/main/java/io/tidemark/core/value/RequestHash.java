package io.tidemark.core.value;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Stands for texts that need not be known again, by 160 bits of their SHA-256.
 *
 * @param hex {@value #BYTES} bytes in lower case
 */
public record RequestHash(String hex) implements Comparable<RequestHash> {

  /** Which characters of ASCII are digits. */
  private static final boolean[] DIGITS = digits();

  /** How many bytes there are. */
  public static final int BYTES = 20;

  /** Not above any other. */
  public static final RequestHash LOWEST = new RequestHash("00".repeat(BYTES));

  /**
   * @throws IllegalArgumentException if the text is not {@value #BYTES} bytes in lower case
   */
  public RequestHash {
    if (hex.length() != 2 * BYTES || !isHex(hex)) {
      throw new IllegalArgumentException("a hash has %d bytes".formatted(BYTES));
    }
  }

  private static boolean[] digits() {
    boolean[] digits = new boolean[128];
    "0123456789abcdef".chars().forEach(digit -> digits[digit] = true);
    return digits;
  }

  /**
   * By a table, because a start checks millions of hashes, and comparisons would be guessed wrong.
   */
  private static boolean isHex(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= DIGITS.length || !DIGITS[c]) {
        return false;
      }
    }
    return true;
  }

  /** The hash of texts; lists that differ in any way have different ones. */
  public static RequestHash of(List<String> texts) {

    MessageDigest digest = Sha256.begin();
    for (String text : texts) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      digest.update((bytes.length + ":").getBytes(StandardCharsets.US_ASCII));
      digest.update(bytes);
    }
    return new RequestHash(HexFormat.of().formatHex(Arrays.copyOf(digest.digest(), BYTES)));
  }

  @Override
  public int compareTo(RequestHash other) {
    return hex.compareTo(other.hex);
  }

  @Override
  public String toString() {
    return hex;
  }
}
