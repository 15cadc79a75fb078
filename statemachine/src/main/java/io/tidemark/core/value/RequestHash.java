package io.tidemark.core.value;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * The first 160 bits of the SHA-256 of texts that only need to be compared.
 *
 * @param hex {@value #BYTES} bytes in lower-case hex
 */
public record RequestHash(String hex) implements Comparable<RequestHash> {

  /** Which ASCII characters are lower-case hex digits. */
  private static final boolean[] DIGITS = digits();

  /** The length of a hash. */
  public static final int BYTES = 20;

  /** The smallest possible hash. */
  public static final RequestHash LOWEST = new RequestHash("00".repeat(BYTES));

  /**
   * @throws IllegalArgumentException unless the text is {@value #BYTES} bytes in lower-case hex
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
   * Uses a lookup table: startup checks millions of hashes, and comparisons would mispredict
   * branches.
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

  /**
   * Hashes a list of texts. Each is prefixed with its length, so different lists never share an
   * input.
   */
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
