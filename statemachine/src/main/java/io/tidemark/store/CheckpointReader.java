package io.tidemark.store;

import io.tidemark.core.state.TableId;
import java.io.Reader;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiConsumer;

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
   * @throws StoreFailedException if it is invalid
   */
  public static CheckpointReader open(Path directory) {
    RocksDatabase database = RocksDatabase.open(directory, RocksDatabase.Mode.READ_ONLY);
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
   * Visits the encoded history rows of a table in key order. They sort after the table's other
   * rows.
   *
   * @throws StoreFailedException if a block is corrupt or, at the end, if the rows don't match the
   *     totals
   */
  public void forEach(TableId<?, ?> table, BiConsumer<byte[], byte[]> visitor) {
    if (HistoryTables.contains(table)) {
      version.scanAndVerify(table, visitor, () -> true);
    }
  }

  @Override
  public void close() {
    version.release();
    database.close();
  }
}
