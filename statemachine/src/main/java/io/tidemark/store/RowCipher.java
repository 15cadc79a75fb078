package io.tidemark.store;

import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.DecryptionException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the rows of one table. A value is bound to its table and its stored key. If the key has
 * a {@link HiddenKey hidden part}, the value starts with that part. Thread-safe.
 */
final class RowCipher {
  private final DataKey dataKey;
  private final int tag;
  private final @Nullable HiddenKey hidden;
  private final boolean history;

  /**
   * @param history whether the rows are in RocksDB, where damage outlasts a restart
   */
  RowCipher(DataKey dataKey, int tag, boolean history) {
    this.dataKey = dataKey;
    this.tag = tag;
    this.hidden = HiddenKey.of(tag);
    this.history = history;
  }

  /** Returns whether stored keys sort like the table's keys. */
  boolean keepsOrder() {
    return hidden == null;
  }

  /** Identifies the order of the stored keys. */
  String order() {
    return keepsOrder() ? "" : dataKey.id();
  }

  byte[] storedKey(byte[] key) {
    if (hidden == null) {
      return key;
    }
    int prefix = hidden.prefixBytes(key);
    int end = key.length - hidden.trailingBytes();
    return ByteBuffer.allocate(prefix + DataKey.HASH_BYTES + hidden.trailingBytes())
        .put(key, 0, prefix)
        .put(dataKey.keyedHash(tag, key, end))
        .put(key, end, hidden.trailingBytes())
        .array();
  }

  /** Returns the visible start of a key. Only rows that share it are stored out of order. */
  byte[] prefix(byte[] key) {
    return hidden == null ? key : Arrays.copyOf(key, hidden.prefixBytes(key));
  }

  /** Identifies the table and the {@link #prefix} of a key, whether it is hidden already or not. */
  ByteBuffer runOf(byte[] key) {
    return ByteBuffer.wrap(HistoryTables.key(tag, prefix(key)));
  }

  byte[] encrypt(byte[] storedKey, byte[] key, byte[] record) {
    byte[] plaintext = record;
    if (hidden != null) {
      int prefix = hidden.prefixBytes(key);
      int rest = key.length - prefix;
      plaintext =
          ByteBuffer.allocate(Short.BYTES + rest + record.length)
              .putShort((short) rest)
              .put(key, prefix, rest)
              .put(record)
              .array();
    }
    return dataKey.rows().encrypt(plaintext, HistoryTables.key(tag, storedKey));
  }

  /**
   * Decrypts a row.
   *
   * @throws StoreFailedException if it was modified or moved
   */
  Row decrypt(byte[] storedKey, byte[] value) {
    byte[] plaintext;
    try {
      plaintext = dataKey.rows().decrypt(value, HistoryTables.key(tag, storedKey));
    } catch (DecryptionException e) {
      String found = "a row of table %d can't be decrypted: %s".formatted(tag, e.getMessage());
      throw history
          ? StoreFailedException.corruptHistory(found, e)
          : new StoreFailedException(
              found + "; check the disk and the memory, and start the node again", e);
    }
    if (hidden == null) {
      return new Row(storedKey, plaintext);
    }
    int prefix = hidden.prefixBytes(storedKey);
    int rest = ByteBuffer.wrap(plaintext).getShort();
    byte[] key =
        ByteBuffer.allocate(prefix + rest)
            .put(storedKey, 0, prefix)
            .put(plaintext, Short.BYTES, rest)
            .array();
    return new Row(key, Arrays.copyOfRange(plaintext, Short.BYTES + rest, plaintext.length));
  }
}
