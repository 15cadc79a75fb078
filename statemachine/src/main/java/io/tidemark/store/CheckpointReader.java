package io.tidemark.store;

import io.tidemark.core.state.TableId;
import io.tidemark.crypto.DataKey;
import java.io.Reader;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a checkpoint without changing its files. Not thread-safe. */
public final class CheckpointReader implements AutoCloseable {

  private final RocksDatabase database;
  private final HistoryVersion version;

  private CheckpointReader(RocksDatabase database) {
    this.database = database;
    this.version = new HistoryVersion(0, database.totals(), database.new Reader(), Map.of(), null);
  }

  /**
   * Opens the checkpoint in a directory, whose parent must be writable.
   *
   * @param dataKey null unless the checkpoint is encrypted
   * @throws StoreFailedException if it is invalid
   */
  public static CheckpointReader open(Path directory, @Nullable DataKey dataKey) {
    RocksDatabase database = RocksDatabase.open(directory, RocksDatabase.Mode.READ_ONLY, dataKey);
    try {
      return new CheckpointReader(database);
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
  }

  /** Returns the log index of the checkpoint and the totals of its tables. */
  public HistoryTotals totals() {
    return version.totals();
  }

  /**
   * Visits the encoded history rows of a table. They sort after the table's other rows, and are in
   * key order unless the keys are hidden.
   *
   * @throws StoreFailedException if a block is corrupt or, at the end, if the rows don't match the
   *     totals
   */
  public void forEach(TableId<?, ?> table, BiConsumer<byte[], byte[]> visitor) {
    if (HistoryTables.contains(table)) {
      version.scanAndVerify(
          table,
          database.cipherOf(table.tag()),
          row -> visitor.accept(row.key(), row.record()),
          () -> true);
    }
  }

  /** Returns the most disk space that {@link #forEachInOrder} needs for a table. */
  public long sortBytes(TableId<?, ?> table) {
    return needsSort(table) ? RowSorter.diskBytes(totals().of(table)) : 0;
  }

  private boolean needsSort(TableId<?, ?> table) {
    RowCipher cipher = database.cipherOf(table.tag());
    return cipher != null && !cipher.keepsOrder();
  }

  /**
   * Like {@link #forEach}, always in key order.
   *
   * @param work a directory for temporary files, with room for {@link #sortBytes}
   * @param heartbeat is called regularly while a sort delays the first row; it may throw to give up
   * @throws StoreFailedException also if there is too little room
   */
  public void forEachInOrder(
      TableId<?, ?> table, Path work, Runnable heartbeat, BiConsumer<byte[], byte[]> visitor) {
    if (!needsSort(table)) {
      forEach(table, visitor);
      return;
    }
    long usableBytes = work.toFile().getUsableSpace();
    if (usableBytes < sortBytes(table)) {
      throw new StoreFailedException(
          "sorting table %s needs %d MiB in %s, but only %d MiB are free; free some disk space"
              .formatted(table, Math.ceilDiv(sortBytes(table), 1 << 20), work, usableBytes >> 20));
    }
    try (RowSorter sorter = new RowSorter(work, heartbeat)) {
      forEach(table, (key, record) -> sorter.add(new Row(key, record)));
      sorter.drain((key, record) -> {
        visitor.accept(key, record);
        return true;
      });
    }
  }

  @Override
  public void close() {
    version.release();
    database.close();
  }
}
