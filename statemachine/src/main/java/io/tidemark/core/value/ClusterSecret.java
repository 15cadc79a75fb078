package io.tidemark.core.value;

import java.util.HexFormat;

/**
 * The secret from which the keys of opaque sequences are derived. The first node to register
 * generates it, and every snapshot and backup keeps it: with a different secret, an opaque sequence
 * could repeat an ID. {@link #toString} hides it.
 *
 * @param hex {@value #BYTES} random bytes
 */
public record ClusterSecret(String hex) {

  /** The length of the secret. */
  public static final int BYTES = 32;

  /**
   * @throws IllegalArgumentException unless the text is {@value #BYTES} bytes in lower-case hex
   */
  public ClusterSecret {
    if (hex.length() != 2 * BYTES
        || !hex.chars().allMatch(c -> (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'))) {
      throw new IllegalArgumentException("a cluster secret has %d bytes".formatted(BYTES));
    }
  }

  /** Creates a secret from random bytes. */
  public static ClusterSecret of(byte[] bytes) {
    return new ClusterSecret(HexFormat.of().formatHex(bytes));
  }

  public byte[] bytes() {
    return HexFormat.of().parseHex(hex);
  }

  @Override
  public String toString() {
    return "ClusterSecret[hidden]";
  }
}
