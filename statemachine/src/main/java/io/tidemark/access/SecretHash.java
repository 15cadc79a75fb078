package io.tidemark.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The stored hash of a secret. One round of SHA-256 is enough, because a secret of 256 random bits
 * can't be brute-forced.
 *
 * @param hex {@value #BYTES} bytes in lower-case hex
 */
public record SecretHash(String hex) {

  /** The length of the hash in bytes. */
  public static final int BYTES = 32;

  private static final String ALGORITHM = "SHA-256";

  /**
   * @throws IllegalArgumentException if the text is not {@value #BYTES} bytes in lower case
   */
  public SecretHash {
    if (!hex.matches("[0-9a-f]{64}")) {
      throw new IllegalArgumentException("the hash of a secret has %d bytes".formatted(BYTES));
    }
  }

  /** Hashes a secret. */
  public static SecretHash of(String secret) {
    try {
      byte[] digest =
          MessageDigest.getInstance(ALGORITHM).digest(secret.getBytes(StandardCharsets.UTF_8));
      return new SecretHash(HexFormat.of().formatHex(digest));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has " + ALGORITHM, e);
    }
  }

  /** Compares two hashes in constant time. */
  public boolean isSame(SecretHash other) {
    return MessageDigest.isEqual(
        hex.getBytes(StandardCharsets.US_ASCII), other.hex.getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public String toString() {
    return "SecretHash[hidden]";
  }
}
