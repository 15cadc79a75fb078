package io.tidemark.store;

import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.value.TenantId;
import io.tidemark.crypto.DataKey;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The live store: marks and rules in LMDB, and the {@linkplain HistoryTables history} in RocksDB.
 *
 * <ol>
 *   <li>A transaction sees both at the same commit.
 *   <li>A {@linkplain #checkpoint checkpoint} and the LMDB rows that go with it stand at the same
 *       log index. If the history were later, a replay would find a document that it is about to
 *       create, leave the mark where it is, and give the same number to the next document.
 *   <li>Once a commit has failed halfway, all further writes and checkpoints fail.
 * </ol>
 */
public final class HybridStore implements Store {

  /** The size of the changes held back for a checkpoint at which writers wait for it. */
  private static final long OVERLAY_BYTES_MAX = 32 << 20;

  private final Predicate<TableId<?, ?>> isHistory;
  private final LmdbStore lmdb;
  private final RocksDatabase rocks;
  private final History history;
  private final @Nullable DataKey dataKey;
  private final StoreLock lock = new StoreLock();

  /** Held for every change of {@link #history}. */
  private final ReentrantLock changing = new ReentrantLock();

  private final Condition thawed = changing.newCondition();
  private final ReentrantLock checkpointing = new ReentrantLock();

  /** Whether the two parts may disagree. Guarded by {@link #changing}. */
  private boolean torn;

  private HybridStore(
      LmdbStore lmdb,
      RocksDatabase rocks,
      Predicate<TableId<?, ?>> isHistory,
      @Nullable DataKey dataKey) {
    this.dataKey = dataKey;
    this.isHistory = isHistory;
    this.lmdb = lmdb;
    this.rocks = rocks;
    this.history = new History(rocks);
  }

  /**
   * Opens an empty store.
   *
   * @param directory must not contain an earlier store
   * @param mapSizeBytes the maximum size of the LMDB part
   * @throws StoreFailedException if the directory can't be used
   */
  public static HybridStore openEmpty(Path directory, long mapSizeBytes) {
    return openEmpty(directory, mapSizeBytes, null);
  }

  /** Like {@link #openEmpty(Path, long)}. With a key, all rows are encrypted. */
  public static HybridStore openEmpty(
      Path directory, long mapSizeBytes, @Nullable DataKey dataKey) {
    return open(
        directory, mapSizeBytes, RocksDatabase.Mode.CREATE, HistoryTables::contains, dataKey);
  }

  /**
   * Opens a store whose history is the checkpoint in {@link #historyIn}, and whose LMDB part is
   * empty.
   *
   * @param dataKey the key of the store that wrote the checkpoint; null if it had none
   * @throws StoreFailedException if there is no valid checkpoint
   */
  public static HybridStore openCheckpoint(
      Path directory, long mapSizeBytes, @Nullable DataKey dataKey) {
    return open(
        directory, mapSizeBytes, RocksDatabase.Mode.EXISTING, HistoryTables::contains, dataKey);
  }

  /** Returns the directory of the history's files within a store's directory. */
  public static Path historyIn(Path directory) {
    return directory.resolve("history");
  }

  /** Tests pass another {@code isHistory}, to run the conformance suite on RocksDB. */
  static HybridStore open(
      Path directory,
      long mapSizeBytes,
      RocksDatabase.Mode mode,
      Predicate<TableId<?, ?>> isHistory,
      @Nullable DataKey dataKey) {
    LmdbStore lmdb = LmdbStore.openEmpty(directory, mapSizeBytes, Schema.CURRENT, dataKey);
    RocksDatabase rocks = null;
    try {
      rocks = RocksDatabase.open(historyIn(directory), mode, dataKey);
      if (mode == RocksDatabase.Mode.CREATE) {
        rocks.writeTotals(HistoryTotals.EMPTY);
      }
      return new HybridStore(lmdb, rocks, isHistory, dataKey);
    } catch (RuntimeException e) {
      if (rocks != null) {
        rocks.close();
      }
      lmdb.close();
      throw e;
    }
  }

  @Override
  public <R> R read(Function<? super View, R> query) {
    return lock.reading(() -> {
      // Holds the result, which may be null.
      List<R> result = new ArrayList<>(1);
      while (result.isEmpty()) {
        lmdb.readTables(tables -> tryRead(tables, view -> result.add(query.apply(view))));
      }
      return result.getFirst();
    });
  }

  /** Returns false if a writer has replaced the history of this LMDB transaction since it began. */
  private boolean tryRead(LmdbTables tables, Predicate<View> query) {
    HistoryVersion version = history.acquire(tables.historyGeneration());
    if (version == null) {
      return false;
    }
    HistoryTransaction transaction = new HistoryTransaction(rocks, version, null, null);
    try {
      return query.test(new HybridTables(isHistory, tables, transaction, version.totals().index()));
    } finally {
      transaction.end();
      version.release();
    }
  }

  @Override
  public <R> R write(Function<? super Tables, R> change) {
    return lock.writing(() -> {
      changing.lock();
      try {
        while (!torn && history.overlayBytes() >= OVERLAY_BYTES_MAX) {
          thawed.awaitUninterruptibly();
        }
        requireWhole();
        R result = lmdb.writeTables(tables -> change(tables, change));
        history.commit();
        torn = false;
        return result;
      } finally {
        changing.unlock();
      }
    });
  }

  private <R> R change(LmdbTables lmdbTables, Function<? super Tables, R> change) {
    HistoryVersion base = history.current();
    HistoryTransaction transaction =
        new HistoryTransaction(rocks, base, lmdb.heads(), history.emptyRanges());
    try {
      HybridTables tables =
          new HybridTables(isHistory, lmdbTables, transaction, base.totals().index());
      R result = change.apply(tables);
      if (!transaction.changes().isEmpty()) {
        torn = true;
        lmdbTables.putHistoryGeneration(history.prepare(transaction.changes(), tables.totals()));
      }
      return result;
    } finally {
      transaction.end();
    }
  }

  private void requireWhole() {
    if (torn) {
      throw new StoreFailedException("the live store failed during an earlier write");
    }
  }

  /**
   * Writes a checkpoint of the history, while writers continue.
   *
   * @param target a directory that doesn't exist yet, on the store's file system
   * @param then receives the rows that are not history, at the same log index
   * @throws UncheckedIOException if the disk is full or fails
   */
  public <R> R checkpoint(Path target, Function<? super View, R> then) {
    return lock.reading(() -> {
      checkpointing.lock();
      changing.lock();
      try {
        requireWhole();
        return lmdb.readTables(tables -> {
          history.freeze(tables.cluster().applied().index());
          writeCheckpoint(target);
          changing.unlock();
          return then.apply(tables);
        });
      } finally {
        if (changing.isHeldByCurrentThread()) {
          changing.unlock();
        }
        checkpointing.unlock();
      }
    });
  }

  /** Lets writers continue while RocksDB flushes, which takes far longer than a request may. */
  private void writeCheckpoint(Path target) {
    changing.unlock();
    try {
      rocks.checkpoint(target);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    } finally {
      changing.lock();
      thaw();
    }
  }

  private void thaw() {
    thawed.signalAll();
    if (!torn) {
      torn = true;
      history.thaw();
      torn = false;
    }
  }

  /** Returns the key that a store encrypts with, or null. */
  public static @Nullable DataKey keyOf(Store store) {
    return store instanceof HybridStore hybrid ? hybrid.dataKey : null;
  }

  /** Returns the totals of the history after the latest commit. */
  public HistoryTotals historyTotals() {
    return history.current().totals();
  }

  /**
   * Returns the totals that are equal on all replicas, after the latest commit. Derived tables are
   * local to a node. Only the writer may call it.
   *
   * @return by name. Adjacent versions compare these, so a name must keep its meaning
   */
  public Map<String, TableTotals> comparableTotals() {
    HistoryTotals inHistory = historyTotals();
    Map<String, TableTotals> totals = new HashMap<>();
    for (TableEncoding<?, ?> table : Schema.CURRENT.tables()) {
      TableId<?, ?> id = table.id();
      totals.put(id.name(), isHistory.test(id) ? inHistory.of(id) : lmdb.totalsOf(id));
    }
    totals.put(
        "open_" + TransactionDeadline.TABLE.name(), lmdb.totalsOf(TransactionDeadline.TABLE));
    return totals;
  }

  /**
   * Reads the whole history and compares it with its totals. Holds no LMDB transaction, so it may
   * take hours.
   *
   * @param proceed is called after every few rows; it may pause, and returns false to give up
   * @throws StoreFailedException if a block is corrupt, or a row is missing or changed
   */
  public void verifyHistory(BooleanSupplier proceed) {
    lock.reading(() -> {
      HistoryVersion version = history.acquireCurrent();
      try {
        return HistoryTables.ALL.stream()
            .allMatch(table ->
                version.scanAndVerify(table, rocks.cipherOf(table.tag()), _ -> {}, proceed));
      } finally {
        version.release();
      }
    });
  }

  /**
   * Removes the deleted rows of a purged tenant from the history's files, where a quiet cluster
   * would keep them for ever.
   *
   * @return whether the files had any
   */
  public boolean dropDeleted(TenantId purged) {
    byte[] from = Schema.CURRENT.encodingOf(TenantRecord.TABLE).encodeKey(purged);
    byte[] end = from.clone();
    end[end.length - 1]++; // The terminator of the name.
    return lock.reading(() -> {
      boolean found = false;
      for (TableId<?, ?> table : HistoryTables.ALL) {
        found |=
            rocks.dropDeleted(
                HistoryTables.key(table.tag(), from), HistoryTables.key(table.tag(), end));
      }
      if (found) {
        // These keys begin with a time, and end with the id of a transaction.
        int deadlines = TransactionDeadline.TABLE.tag();
        rocks.compact(HistoryTables.start(deadlines), HistoryTables.end(deadlines));
      }
      return found;
    });
  }

  /** Returns the size of the LMDB map. */
  public long mapBytes() {
    return lmdb.mapBytes();
  }

  /** Returns the bytes of the LMDB map that are in use. */
  public long mapUsedBytes() {
    return lmdb.mapUsedBytes();
  }

  /** Returns the size of the history's current files. */
  public long historyBytes() {
    return lock.reading(() -> rocks.property("rocksdb.live-sst-files-size"));
  }

  /** Returns RocksDB's estimate of the bytes that compactions still have to rewrite. */
  public long pendingCompactionBytes() {
    return lock.reading(() -> rocks.property("rocksdb.estimate-pending-compaction-bytes"));
  }

  @Override
  public void close() {
    lock.close(() -> {
      history.close();
      rocks.close();
      lmdb.close();
    });
  }
}
