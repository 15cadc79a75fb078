package io.tidemark.core.encryption;

import io.tidemark.core.value.Names;
import java.util.HexFormat;

/**
 * A data key, encrypted with a master key. It is not secret. All fields are lower-case hex.
 *
 * @param masterKeyId identifies the master key that unwraps it
 * @param dataKeyId identifies the data key, whichever master key wraps it
 */
public record WrappedKey(String masterKeyId, String dataKeyId, String ciphertext) {
  /** The length of a key's id. */
  public static final int ID_BYTES = 8;

  /** The length of {@link #toBytes}: both ids, and 256 bits after AES key wrap. */
  public static final int BYTES = 2 * ID_BYTES + 40;

  private static final HexFormat HEX = HexFormat.of();

  /**
   * @throws IllegalArgumentException if a field is malformed
   */
  public WrappedKey {
    if (!isHex(masterKeyId, ID_BYTES)
        || !isHex(dataKeyId, ID_BYTES)
        || !isHex(ciphertext, BYTES - 2 * ID_BYTES)) {
      throw new IllegalArgumentException("a wrapped key is malformed");
    }
  }

  private static boolean isHex(String text, int bytes) {
    return text.length() == 2 * bytes
        && Names.hasOnly(text, c -> (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'));
  }

  /** Parses what {@link #toBytes} returned. */
  public static WrappedKey of(byte[] bytes) {
    return new WrappedKey(
        HEX.formatHex(bytes, 0, ID_BYTES),
        HEX.formatHex(bytes, ID_BYTES, 2 * ID_BYTES),
        HEX.formatHex(bytes, 2 * ID_BYTES, BYTES));
  }

  public byte[] toBytes() {
    return HEX.parseHex(masterKeyId + dataKeyId + ciphertext);
  }
}
