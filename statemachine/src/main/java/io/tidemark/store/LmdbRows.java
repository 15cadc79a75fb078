package io.tidemark.store;

import io.tidemark.store.RowChecksums.Entry;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.BiPredicate;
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
 * <p>LMDB has no checksums, and a disk may return an earlier version of a page. So nothing that it
 * returns is believed:
 *
 * <ol>
 *   <li>Every value ends with a four-byte CRC-32C over key and record, which proves it intact.
 *   <li>{@link RowChecksums} prove that a row is the latest, or that there is none.
 *   <li>They also link each row to the next. A scan starts at the row before its first, and checks
 *       each link, so it misses none.
 * </ol>
 *
 * <p>If the writer has changed a row since a reader began, that reader only knows that the row and
 * its neighbours are intact and in order.
 */
final class LmdbRows implements Rows {

  private static final int CHECKSUM_BYTES = Integer.BYTES;

  /** No row has this key. It precedes a table's first row, and follows its last. */
  private static final byte[] EDGE = {};

  /**
   * What the tables of one transaction share.
   *
   * @param keyBuffer a direct buffer owned by the transaction
   */
  record Transaction(LmdbStore store, Txn<ByteBuffer> txn, Scope scope, ByteBuffer keyBuffer) {}

  private final LmdbStore store;
  private final RowChecksums checksums;
  private final Txn<ByteBuffer> txn;
  private final Scope scope;
  private final ByteBuffer keyBuffer;
  private final Dbi<ByteBuffer> database;
  private final int tag;
  private final long changesSeen;
  private final RowHash edge;

  /** The key that was added last. A snapshot is loaded in order, so the next mostly follows it. */
  private byte[] added = EDGE;

  /**
   * @param changesSeen the {@link RowChecksums#changes} at the commit that the transaction sees
   */
  LmdbRows(Transaction transaction, Dbi<ByteBuffer> database, int tag, long changesSeen) {
    this.store = transaction.store();
    this.checksums = store.checksums();
    this.txn = transaction.txn();
    this.scope = transaction.scope();
    this.keyBuffer = transaction.keyBuffer();
    this.database = database;
    this.tag = tag;
    this.changesSeen = changesSeen;
    this.edge = checksums.hash(tag, EDGE);
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    scope.checkReadable();
    RowHash row = hash(key);
    Entry written = checksums.get(row);
    if (written == null && scope.isWritable()) {
      return null;
    }
    ByteBuffer found = store.storing(() -> database.get(txn, buffered(key)));
    if (found != null) {
      return record(key, found, row, written);
    }
    if (written != null) {
      requireChanged(key, row);
      try (Walk walk = new Walk()) {
        walk.seek(key);
        requireThat(!Arrays.equals(walk.key, key), key);
      }
    }
    return null;
  }

  @Override
  public void put(byte[] key, byte[] value) {
    scope.checkWritable();
    RowHash row = hash(key);
    Entry replaced = checksums.get(row);
    int next = replaced == null ? link(key, row) : replaced.next();
    int checksum = checksum(key, value);
    store
        .storing(() -> database.reserve(txn, buffered(key), value.length + CHECKSUM_BYTES))
        .put(value)
        .putInt(checksum);
    checksums.set(row, new Entry(checksum, next));
  }

  @Override
  public void delete(byte[] key) {
    scope.checkWritable();
    RowHash row = hash(key);
    Entry deleted = checksums.get(row);
    if (deleted != null) {
      relink(key, deleted.next());
      requireThat(store.storing(() -> database.delete(txn, buffered(key))), key);
      checksums.set(row, null);
    }
  }

  /** Links the row before a new one to it, and returns the new row's link. */
  private int link(byte[] key, RowHash row) {
    RowHash last = hash(added);
    Entry lastEntry = checksums.get(last);
    boolean ascending = Arrays.compareUnsigned(added, key) < 0;
    added = key;
    if (ascending && lastEntry != null && lastEntry.next() == edge.low()) {
      checksums.set(last, new Entry(lastEntry.checksum(), row.low()));
      return lastEntry.next();
    }
    return relink(key, row.low());
  }

  /** Links the row before a key to another, and returns its former link. */
  private int relink(byte[] key, int next) {
    try (Walk walk = new Walk()) {
      walk.seek(key);
      walk.requireLinked();
      Entry before = walk.previousEntry;
      checksums.set(walk.previous, new Entry(before == null ? 0 : before.checksum(), next));
      return walk.current.low();
    }
  }

  @Override
  public void scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
    scope.checkReadable();
    try (Walk walk = new Walk()) {
      walk.seek(from);
      walk.visit(visitor);
    }
  }

  @Override
  public void scanAll(BiPredicate<byte[], byte[]> visitor) {
    scan(EDGE, visitor);
  }

  /** A cursor that verifies each row, and that it follows the one before. */
  private final class Walk implements AutoCloseable {
    private final Cursor<ByteBuffer> cursor = store.storing(() -> database.openCursor(txn));

    private byte[] key = EDGE;
    private byte[] record = EDGE;
    private RowHash current = edge;
    private @Nullable Entry currentEntry;
    private RowHash previous = edge;
    private @Nullable Entry previousEntry;

    /** Moves to the first row from a key on, by way of the row before it. */
    void seek(byte[] from) {
      boolean found =
          from.length > 0 && store.storing(() -> cursor.get(buffered(from), GetOp.MDB_SET_RANGE));
      boolean hasEarlier = from.length > 0 && store.storing(found ? cursor::prev : cursor::last);
      arrive(hasEarlier);
      requireThat(!hasEarlier || Arrays.compareUnsigned(key, from) < 0, from);
      if (hasEarlier) {
        arrive(found && store.storing(cursor::next));
      } else {
        arrive(store.storing(cursor::first));
      }
      requireThat(key.length == 0 || Arrays.compareUnsigned(key, from) >= 0, from);
    }

    void visit(BiPredicate<byte[], byte[]> visitor) {
      requireLinked();
      while (key.length > 0 && visitor.test(key, record)) {
        byte[] visited = key;
        arrive(store.storing(cursor::next));
        requireThat(key.length == 0 || Arrays.compareUnsigned(key, visited) > 0, key);
        requireLinked();
      }
    }

    /** Reads the cursor's row, or notes that it is at the table's edge. */
    private void arrive(boolean atRow) {
      previous = current;
      previousEntry = currentEntry;
      key = atRow ? copied(cursor.key()) : EDGE;
      requireThat(!atRow || (key.length > 0 && key.length <= keyBuffer.capacity()), EDGE);
      current = atRow ? hash(key) : edge;
      // This spares a snapshot of a busy store a cache miss for each row.
      boolean behind = !scope.isWritable() && checksums.hasForgotten(changesSeen);
      currentEntry = behind ? null : checksums.get(current);
      record = atRow ? record(key, cursor.val(), current, currentEntry) : EDGE;
    }

    /** The edge has no entry until its table has had a row. */
    void requireLinked() {
      if ((previousEntry == null ? edge.low() : previousEntry.next()) != current.low()) {
        requireChanged(key, previous);
      }
    }

    @Override
    public void close() {
      cursor.close();
    }
  }

  /** Verifies a value, and returns the record in it. */
  private byte[] record(byte[] key, ByteBuffer value, RowHash row, @Nullable Entry written) {
    requireThat(value.remaining() >= CHECKSUM_BYTES, key);
    byte[] record = new byte[value.remaining() - CHECKSUM_BYTES];
    value.get(record);
    int checksum = checksum(key, record);
    requireThat(value.getInt() == checksum, key);
    if (written == null || written.checksum() != checksum) {
      requireChanged(key, row);
    }
    return record;
  }

  /** A row may only differ from its entry if that has changed since this reader began. */
  private void requireChanged(byte[] key, RowHash row) {
    requireThat(!scope.isWritable() && checksums.mayHaveChanged(row, changesSeen), key);
  }

  private void requireThat(boolean intact, byte[] key) {
    if (!intact) {
      throw store.corrupt(
          "a row other than it was written, in table %d near key '%s'"
              .formatted(tag, HexFormat.of().formatHex(key)));
    }
  }

  private RowHash hash(byte[] key) {
    return checksums.hash(tag, key);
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
