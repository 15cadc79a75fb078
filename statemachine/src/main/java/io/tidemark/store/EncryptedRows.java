package io.tidemark.store;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the rows of one table within one transaction. Scans return them in the order of their
 * real keys, so rules decide the same with any key or none.
 */
final class EncryptedRows implements Rows {
  private static final int HASHED_KEYS_MAX = 20_000;

  private final Rows stored;
  private final RowCipher cipher;
  private final Path work;

  /** Rules read a row before they write it, so this saves half of the hashing. */
  private final Map<ByteBuffer, byte[]> storedKeys = new HashMap<>();

  /**
   * @param work a directory for sorting many rows
   */
  EncryptedRows(Rows stored, RowCipher cipher, Path work) {
    this.stored = stored;
    this.cipher = cipher;
    this.work = work;
  }

  private byte[] storedKey(byte[] key) {
    if (cipher.keepsOrder()) {
      return key;
    }
    if (storedKeys.size() >= HASHED_KEYS_MAX) {
      storedKeys.clear();
    }
    return storedKeys.computeIfAbsent(ByteBuffer.wrap(key), _ -> cipher.storedKey(key));
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    byte[] storedKey = storedKey(key);
    byte[] value = stored.get(storedKey);
    return value == null ? null : cipher.decrypt(storedKey, value).record();
  }

  @Override
  public void put(byte[] key, byte[] value) {
    byte[] storedKey = storedKey(key);
    stored.put(storedKey, cipher.encrypt(storedKey, key, value));
  }

  @Override
  public void delete(byte[] key) {
    stored.delete(storedKey(key));
  }

  @Override
  public long count() {
    return stored.count();
  }

  @Override
  public void scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
    scanInOrder(
        rows -> stored.scan(cipher.prefix(from), rows),
        (key, record) -> Arrays.compareUnsigned(key, from) < 0 || visitor.test(key, record));
  }

  @Override
  public void scanAll(BiPredicate<byte[], byte[]> visitor) {
    scanInOrder(stored::scanAll, visitor);
  }

  @Override
  public void scanUnordered(
      byte[] first, byte @Nullable [] from, BiPredicate<byte[], byte[]> visitor) {
    stored.scan(from == null ? cipher.startOfGroup(first) : storedKey(from), decrypting(visitor));
  }

  @Override
  public String scanOrder() {
    return cipher.order();
  }

  private BiPredicate<byte[], byte[]> decrypting(BiPredicate<byte[], byte[]> visitor) {
    return (storedKey, value) -> {
      Row row = cipher.decrypt(storedKey, value);
      return visitor.test(row.key(), row.record());
    };
  }

  /** Sorts each run of rows whose keys have the same visible prefix. */
  private void scanInOrder(
      Consumer<BiPredicate<byte[], byte[]>> scan, BiPredicate<byte[], byte[]> visitor) {
    if (cipher.keepsOrder()) {
      scan.accept(decrypting(visitor));
      return;
    }
    try (RowSorter run = new RowSorter(work)) {
      byte[][] prefix = {new byte[0]};
      scan.accept(
          (storedKey, value) -> {
            byte[] next = cipher.prefix(storedKey);
            if (!Arrays.equals(next, prefix[0]) && !run.drain(visitor)) {
              return false;
            }
            prefix[0] = next;
            run.add(cipher.decrypt(storedKey, value));
            return true;
          });
      run.drain(visitor);
    }
  }
}
