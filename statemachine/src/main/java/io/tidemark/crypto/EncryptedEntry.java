package io.tidemark.crypto;

import io.tidemark.core.encryption.WrappedKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The format of an encrypted log entry: a marker, the wrapped data key, and the ciphertext. Each
 * entry carries its key, so the master key is all that reading it needs.
 */
public final class EncryptedEntry {
  /** In CBOR, this starts an entry of format version 3. Earlier releases halt at it. */
  private static final byte[] MARKER = {(byte) 0x82, 3};

  private static final int HEADER_BYTES = MARKER.length + WrappedKey.BYTES;

  private EncryptedEntry() {}

  public static byte[] encrypt(byte[] entry, DataKey key) {
    byte[] header =
        ByteBuffer.allocate(HEADER_BYTES).put(MARKER).put(key.wrapped().toBytes()).array();
    byte[] ciphertext = key.entries().encrypt(entry, header);
    return ByteBuffer.allocate(HEADER_BYTES + ciphertext.length)
        .put(header)
        .put(ciphertext)
        .array();
  }

  /** Returns the key of a stored entry, or null if it is not encrypted. */
  public static @Nullable WrappedKey keyOf(ByteBuffer stored) {
    int start = stored.position();
    if (stored.remaining() < HEADER_BYTES
        || !stored.slice(start, MARKER.length).equals(ByteBuffer.wrap(MARKER))) {
      return null;
    }
    byte[] key = new byte[WrappedKey.BYTES];
    stored.get(start + MARKER.length, key);
    return WrappedKey.of(key);
  }

  /**
   * Decrypts a stored entry.
   *
   * @throws DecryptionException if it was modified
   */
  public static byte[] decrypt(byte[] stored, DataKey key) {
    return key.entries()
        .decrypt(
            Arrays.copyOfRange(stored, HEADER_BYTES, stored.length),
            Arrays.copyOf(stored, HEADER_BYTES));
  }
}
