package io.tidemark.store;

import io.tidemark.crypto.DataKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.Options;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * A RocksDB database of history rows.
 *
 * <ol>
 *   <li>A failed read is an exception, never an absent row. Block checksums are verified on every
 *       read, and a scan checks why it ended.
 *   <li>RocksDB's write-ahead log is off, because the Raft log replaces it. Only checkpoints are
 *       durable.
 * </ol>
 */
final class RocksDatabase implements AutoCloseable {

  /** The value that marks a deletion in a set of changes. No record is empty. */
  static final byte[] DELETED = new byte[0];

  private final Path directory;
  private final Options options;
  private final RocksDB db;
  private final @Nullable DataKey dataKey;
  private final WriteOptions writeOptions = new WriteOptions().setDisableWAL(true);

  /** How a database is opened. */
  enum Mode {
    CREATE,
    EXISTING,
    READ_ONLY
  }

  private RocksDatabase(Path directory, Options options, RocksDB db, @Nullable DataKey dataKey) {
    this.dataKey = dataKey;
    this.directory = directory;
    this.options = options;
    this.db = db;
  }

  /** Opens the database in a directory, whose parent must be writable. */
  static RocksDatabase open(Path directory, Mode mode, @Nullable DataKey dataKey) {
    Path absolute = directory.toAbsolutePath();
    RocksLibrary.load(Objects.requireNonNull(absolute.getParent()));
    Options options =
        RocksOptions.create(dataKey != null)
            .setCreateIfMissing(mode == Mode.CREATE)
            .setErrorIfExists(mode == Mode.CREATE);
    try {
      String path = absolute.toString();
      return new RocksDatabase(
          absolute,
          options,
          mode == Mode.READ_ONLY
              ? RocksDB.openReadOnly(options, path)
              : RocksDB.open(options, path),
          dataKey);
    } catch (RocksDBException e) {
      options.close();
      throw failed(absolute, e);
    }
  }

  /** Returns the cipher of a table, or null if the database is not encrypted. */
  @Nullable RowCipher cipherOf(int tag) {
    return dataKey == null ? null : new RowCipher(dataKey, tag, true);
  }

  /** Adds encryption to a table's rows, if the database has a key. */
  Rows encrypted(Rows rows, int tag, @Nullable SortedHeads heads) {
    RowCipher cipher = cipherOf(tag);
    return cipher == null
        ? rows
        : new EncryptedRows(rows, cipher, Objects.requireNonNull(directory.getParent()), heads);
  }

  /** Returns the totals that were stored last. They match the rows only in a checkpoint. */
  HistoryTotals totals() {
    try (Reader reader = new Reader()) {
      byte[] stored = reader.get(HistoryTotals.KEY);
      if (stored == null) {
        throw StoreFailedException.corruptHistory(directory + " has no totals", null);
      }
      RowCipher cipher = cipherOf(HistoryTotals.KEY[0]);
      return HistoryTotals.decode(
          cipher == null ? stored : cipher.decrypt(HistoryTotals.KEY, stored).record());
    }
  }

  void writeTotals(HistoryTotals totals) {
    // The hash of a small table would reveal its rows.
    RowCipher cipher = cipherOf(HistoryTotals.KEY[0]);
    byte[] encoded = totals.encode();
    write(
        Map.of(
            HistoryTotals.KEY,
            cipher == null
                ? encoded
                : cipher.encrypt(HistoryTotals.KEY, HistoryTotals.KEY, encoded)));
  }

  /** Writes the changes atomically. */
  void write(Map<byte[], byte[]> changes) {
    try (WriteBatch batch = new WriteBatch()) {
      for (Map.Entry<byte[], byte[]> change : changes.entrySet()) {
        if (change.getValue().length == 0) {
          batch.delete(change.getKey());
        } else {
          batch.put(change.getKey(), change.getValue());
        }
      }
      db.write(writeOptions, batch);
    } catch (RocksDBException e) {
      throw failed(directory, e);
    }
  }

  /**
   * Flushes everything that was written, and links the database's files into a new directory.
   *
   * @throws IOException if the disk is full or fails
   */
  void checkpoint(Path target) throws IOException {
    try (Checkpoint checkpoint = Checkpoint.create(db)) {
      checkpoint.createCheckpoint(target.toAbsolutePath().toString());
    } catch (RocksDBException e) {
      if (isCorruption(e)) {
        throw failed(directory, e);
      }
      throw new IOException(
          "the checkpoint %s can't be written: %s".formatted(target, e.getMessage()), e);
    }
  }

  /**
   * Rewrites the files that hold a range without rows, if they still have deleted ones. Call it on
   * a platform thread, because RocksDB counts by thread.
   *
   * @return whether they had any
   */
  boolean dropDeleted(byte[] from, byte[] end) {
    db.setPerfLevel(PerfLevel.ENABLE_COUNT);
    PerfContext counters = db.getPerfContext();
    counters.reset();
    try (Reader reader = new Reader()) {
      reader.impatientCursor(from, end, 1).close();
    }
    boolean found = counters.getInternalDeleteSkippedCount() > 0;
    if (found) {
      compact(from, end);
    }
    return found;
  }

  /** Rewrites all files that hold a range. */
  void compact(byte[] from, byte[] end) {
    try (CompactRangeOptions thorough =
        new CompactRangeOptions()
            .setExclusiveManualCompaction(false)
            .setBottommostLevelCompaction(
                CompactRangeOptions.BottommostLevelCompaction.kForceOptimized)) {
      db.compactRange(db.getDefaultColumnFamily(), from, end, thorough);
    } catch (RocksDBException e) {
      throw failed(directory, e);
    }
  }

  /** Returns one of RocksDB's numeric properties, such as {@code rocksdb.live-sst-files-size}. */
  long property(String name) {
    try {
      return db.getLongProperty(name);
    } catch (RocksDBException e) {
      throw failed(directory, e);
    }
  }

  /** Closes the database. All readers must be closed. */
  @Override
  public void close() {
    db.close();
    writeOptions.close();
    options.close();
  }

  private static StoreFailedException failed(Path directory, RocksDBException cause) {
    return isCorruption(cause)
        ? StoreFailedException.corruptHistory(String.valueOf(cause.getMessage()), cause)
        : new StoreFailedException(
            "the history in %s failed: %s; check the disk".formatted(directory, cause.getMessage()),
            cause);
  }

  private static boolean isCorruption(RocksDBException e) {
    return e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption;
  }

  /** Reads the rows as they were when it was created. Thread-safe. */
  final class Reader implements AutoCloseable {
    private final Snapshot snapshot = db.getSnapshot();
    private final ReadOptions readOptions = new ReadOptions().setSnapshot(snapshot);

    byte @Nullable [] get(byte[] key) {
      try {
        // Never multiGetAsList, which returns null for a row that it failed to read.
        return db.get(readOptions, key);
      } catch (RocksDBException e) {
        throw failed(directory, e);
      }
    }

    /**
     * Opens a cursor on the rows from {@code from} up to, but excluding, {@code end}.
     *
     * @param cached false for long scans, which would evict the blocks that requests need
     */
    Cursor cursor(byte[] from, byte[] end, boolean cached) {
      return new Cursor(snapshot, from, end, cached, 0);
    }

    /** Opens a cursor that {@linkplain Cursor#gaveUp gives up} in a long run of deleted entries. */
    Cursor impatientCursor(byte[] from, byte[] end, int skippedMax) {
      return new Cursor(snapshot, from, end, true, skippedMax);
    }

    @Override
    public void close() {
      readOptions.close();
      db.releaseSnapshot(snapshot);
    }
  }

  /** One of RocksDB's iterators. */
  final class Cursor implements RowCursor {
    private final Slice end;
    private final ReadOptions readOptions;
    private final RocksIterator iterator;

    /**
     * @param skippedMax 0 for no limit
     */
    private Cursor(Snapshot snapshot, byte[] from, byte[] end, boolean cached, int skippedMax) {
      this.end = new Slice(end);
      this.readOptions =
          new ReadOptions()
              .setSnapshot(snapshot)
              .setIterateUpperBound(this.end)
              .setMaxSkippableInternalKeys(skippedMax)
              .setFillCache(cached);
      this.iterator = db.newIterator(readOptions);
      iterator.seek(from);
    }

    /** Returns whether the last move skipped too many entries. Then {@link #key} fails. */
    boolean gaveUp() {
      if (iterator.isValid()) {
        return false;
      }
      try {
        iterator.status();
        return false;
      } catch (RocksDBException e) {
        if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete) {
          return true;
        }
        throw failed(directory, e);
      }
    }

    @Override
    public byte @Nullable [] key() {
      if (iterator.isValid()) {
        return iterator.key();
      }
      try {
        // A corrupt block also makes an iterator invalid.
        iterator.status();
        return null;
      } catch (RocksDBException e) {
        throw failed(directory, e);
      }
    }

    @Override
    public byte[] value() {
      return iterator.value();
    }

    void advance() {
      iterator.next();
    }

    @Override
    public byte @Nullable [] next() {
      advance();
      return key();
    }

    @Override
    public void close() {
      iterator.close();
      readOptions.close();
      end.close();
    }
  }
}
