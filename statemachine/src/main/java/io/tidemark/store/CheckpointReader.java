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

  /**
   * Like {@link #forEach}, always in key order.
   *
   * @param work a directory for temporary files, as large as the table if its keys are hidden
   */
  public void forEachInOrder(TableId<?, ?> table, Path work, BiConsumer<byte[], byte[]> visitor) {
    RowCipher cipher = database.cipherOf(table.tag());
    if (cipher == null || cipher.keepsOrder()) {
      forEach(table, visitor);
      return;
    }
    try (RowSorter sorter = new RowSorter(work)) {
      forEach(table, (key, record) -> sorter.add(new Row(key, record)));
      sorter.drain(
          (key, record) -> {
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
