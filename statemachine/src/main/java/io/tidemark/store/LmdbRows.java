package io.tidemark.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.lmdbjava.Cursor;
import org.lmdbjava.Dbi;
import org.lmdbjava.GetOp;
import org.lmdbjava.Txn;

/**
 * The encoded rows of one database within one transaction. LMDB's buffers point into the memory map
 * and are only valid until the next call, so every row is copied before it is returned.
 *
 * <p>LMDB has no checksums, so every value ends with a four-byte CRC-32C over key and record. Disk
 * corruption is thus detected when a row is read, before it affects a decision or gets into a
 * snapshot. A corrupt key misleads LMDB's search instead, so a search that doesn't end on its key
 * is believed only if the rows on both sides are intact and in order.
 */
final class LmdbRows implements Rows {

  private static final int CHECKSUM_BYTES = Integer.BYTES;

  private final LmdbStore store;
  private final Dbi<ByteBuffer> database;
  private final Txn<ByteBuffer> txn;
  private final Scope scope;
  private final ByteBuffer keyBuffer;

  /**
   * @param keyBuffer a direct buffer owned by the transaction
   */
  LmdbRows(
      LmdbStore store,
      Dbi<ByteBuffer> database,
      Txn<ByteBuffer> txn,
      Scope scope,
      ByteBuffer keyBuffer) {
    this.store = store;
    this.database = database;
    this.txn = txn;
    this.scope = scope;
    this.keyBuffer = keyBuffer;
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    scope.checkReadable();
    ByteBuffer found = store.storing(() -> database.get(txn, buffered(key)));
    if (found == null) {
      requireAbsent(key);
      return null;
    }
    return record(key, found);
  }

  private void requireAbsent(byte[] key) {
    scan(
        key,
        (next, _) -> {
          if (Arrays.equals(next, key)) {
            throw store.changed(key);
          }
          return false;
        });
  }

  @Override
  public void put(byte[] key, byte[] value) {
    scope.checkWritable();
    var _ = get(key); // Verifies the search, which could otherwise add the key a second time.
    store
        .storing(() -> database.reserve(txn, buffered(key), value.length + CHECKSUM_BYTES))
        .put(value)
        .putInt(checksum(key, value));
  }

  @Override
  public void delete(byte[] key) {
    scope.checkWritable();
    if (!store.storing(() -> database.delete(txn, buffered(key)))) {
      requireAbsent(key);
    }
  }

  @Override
  public long count() {
    scope.checkReadable();
    return store.storing(() -> database.stat(txn).entries);
  }

  @Override
  public void scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
    scan(cursor -> seek(cursor, from), visitor);
  }

  /** Moves to the first row from a key on, and verifies that the search has passed over none. */
  private boolean seek(Cursor<ByteBuffer> cursor, byte[] from) {
    boolean found = cursor.get(buffered(from), GetOp.MDB_SET_RANGE);
    if (found && compareIntactRow(cursor, from) < 0) {
      throw store.changed(from);
    }
    boolean hasEarlier = found ? cursor.prev() : cursor.last();
    if (hasEarlier && compareIntactRow(cursor, from) >= 0) {
      throw store.changed(from);
    }
    return found && (hasEarlier ? cursor.next() : cursor.first());
  }

  /** Verifies the current row's checksum, and compares its key with another. */
  private int compareIntactRow(Cursor<ByteBuffer> cursor, byte[] other) {
    byte[] key = copied(cursor.key());
    record(key, cursor.val());
    return Arrays.compareUnsigned(key, other);
  }

  @Override
  public void scanAll(BiPredicate<byte[], byte[]> visitor) {
    scan(Cursor::first, visitor);
  }

  private void scan(Predicate<Cursor<ByteBuffer>> start, BiPredicate<byte[], byte[]> visitor) {
    scope.checkReadable();
    try (Cursor<ByteBuffer> cursor = store.storing(() -> database.openCursor(txn))) {
      boolean found = store.storing(() -> start.test(cursor));
      while (found && visit(copied(cursor.key()), cursor.val(), visitor)) {
        found = store.storing(cursor::next);
      }
    }
  }

  private boolean visit(byte[] key, ByteBuffer value, BiPredicate<byte[], byte[]> visitor) {
    return visitor.test(key, record(key, value));
  }

  /** Verifies a value's checksum and returns the record in it. */
  private byte[] record(byte[] key, ByteBuffer value) {
    int length = value.remaining() - CHECKSUM_BYTES;
    if (length >= 0) {
      byte[] record = new byte[length];
      value.get(record);
      if (value.getInt() == checksum(key, record)) {
        return record;
      }
    }
    throw store.changed(key);
  }

  private static int checksum(byte[] key, byte[] record) {
    CRC32C crc = new CRC32C();
    crc.update(key);
    crc.update(record);
    return (int) crc.getValue();
  }

  private ByteBuffer buffered(byte[] key) {
    return keyBuffer.clear().put(key).flip();
  }

  private static byte[] copied(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }
}
