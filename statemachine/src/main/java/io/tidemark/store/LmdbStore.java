package io.tidemark.store;

import io.tidemark.core.state.Store;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.crypto.DataKey;
import io.tidemark.encoding.Schema;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.lmdbjava.Env;
import org.lmdbjava.EnvFlags;
import org.lmdbjava.LmdbException;
import org.lmdbjava.LmdbNativeException;
import org.lmdbjava.Txn;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store in one memory-mapped LMDB environment, with a database per table. It is the part of
 * {@link HybridStore} that holds marks and rules.
 *
 * <ol>
 *   <li>It is a cache of the snapshot and the log. It is never fsynced, so a file from an earlier
 *       process may be corrupt. That file is deleted unread, and the store always starts empty.
 *   <li>Readers see one committed state and never wait for the writer. At most {@link #READERS_MAX}
 *       run at once; further readers wait.
 *   <li>A write transaction belongs to the platform thread that began it, as LMDB's lock does.
 *   <li>A row that is damaged, outdated or missing fails the transaction; see {@link LmdbRows}.
 *   <li>The map never grows. When it is full, the write transaction fails with {@link
 *       StoreFailedException} and has no effect.
 * </ol>
 */
public final class LmdbStore implements Store {

  /** The maximum number of concurrent readers. */
  public static final int READERS_MAX = 120;

  /**
   * The map space budgeted per row: twice the largest row, because pages are copied on write and
   * the old ones are kept while readers use them.
   */
  private static final long ROW_BYTES_MAX = 20 << 10;

  /**
   * The map of a process that lacks the address space for the full one. A kernel with 39 address
   * bits offers 512 GiB, which must also hold the stores that replace this one. Unlike the full
   * map, it can fill up before the row limits are reached.
   */
  private static final long FALLBACK_MAP_BYTES = 64L << 30;

  private static final int ENOMEM = 12;

  private static final Logger LOG = LoggerFactory.getLogger(LmdbStore.class);

  private static final String LOCK_FILE = "lock.mdb";
  private static final String[] FILES = {"data.mdb", LOCK_FILE};

  private final Path directory;
  private final long mapSizeBytes;
  private final Env<ByteBuffer> env;
  private final LmdbDatabases databases;
  private final int pageBytes;
  private final @Nullable DataKey dataKey;
  private final StoreLock lock = new StoreLock();
  private final LmdbReaders readers;
  private final SortedHeads heads = new SortedHeads();
  private final RowChecksums checksums = new RowChecksums();

  private final Queue<ByteBuffer> keyBuffers = new ConcurrentLinkedQueue<>();

  /** The header of the latest commit. */
  private volatile StoreHeader committed;

  /** The header of the latest write, set before its commit, which may fail. */
  private volatile StoreHeader prepared;

  private LmdbStore(
      Path directory,
      long mapSizeBytes,
      Env<ByteBuffer> env,
      Schema schema,
      @Nullable DataKey dataKey) {
    this.dataKey = dataKey;
    this.directory = directory;
    this.mapSizeBytes = mapSizeBytes;
    this.env = env;
    this.databases = LmdbDatabases.open(env, schema);
    this.readers = new LmdbReaders(env, READERS_MAX);
    this.pageBytes = env.stat().pageSize;
    this.committed = StoreHeader.empty(schema.stored().size());
    this.prepared = committed;
  }

  /**
   * Opens an empty store, replacing any that an earlier process left in the directory.
   *
   * @param directory created if absent; no other process may use it
   * @param mapSizeBytes the maximum size of the store, rounded down to whole pages; the file is
   *     sparse, so unused space costs nothing. The map is smaller if the process lacks the address
   *     space
   * @throws StoreFailedException if the directory can't be used
   */
  public static LmdbStore openEmpty(Path directory, long mapSizeBytes, Schema schema) {
    return openEmpty(directory, mapSizeBytes, schema, null);
  }

  static LmdbStore openEmpty(
      Path directory, long mapSizeBytes, Schema schema, @Nullable DataKey dataKey) {
    try {
      Files.createDirectories(directory);
      for (String file : FILES) {
        Files.deleteIfExists(directory.resolve(file));
      }
    } catch (IOException e) {
      throw new StoreFailedException(
          "the live store's directory %s can't be used: %s; check its owner and the disk"
              .formatted(directory, e),
          e);
    }
    LmdbLibrary.locate(directory);
    try (var _ = new MemoryLockFile(directory.resolve(LOCK_FILE), MemoryLockFile.SHARED_MEMORY)) {
      Env<ByteBuffer> env = openEnv(directory, mapSizeBytes, schema);
      return new LmdbStore(directory, mapSizeBytes, env, schema, dataKey);
    } catch (LmdbException e) {
      if (!lacksAddressSpace(e)) {
        throw failed(directory, mapSizeBytes, e);
      }
      if (mapSizeBytes <= FALLBACK_MAP_BYTES) {
        throw new StoreFailedException(
            "the live store in %s needs %d MiB of address space, which this process lacks; raise its limit on virtual memory (ulimit -v, LimitAS)"
                .formatted(directory, mapSizeBytes >> 20),
            e);
      }
    } catch (ExceptionInInitializerError e) {
      throw new StoreFailedException(
          "LMDB's native library can't be loaded: %s; it is unpacked into %s unless %s names it"
              .formatted(e.getCause(), directory, LmdbLibrary.PROPERTY),
          e);
    }
    LOG.warn(
        "this process lacks the address space for a map of {} GiB; the live store is limited to {}"
            + " GiB",
        mapSizeBytes >> 30,
        FALLBACK_MAP_BYTES >> 30);
    return openEmpty(directory, FALLBACK_MAP_BYTES, schema, dataKey);
  }

  private static Env<ByteBuffer> openEnv(Path directory, long mapSizeBytes, Schema schema) {
    return Env.builder()
        .mapSize(mapSizeBytes)
        .maxDbs(LmdbDatabases.count(schema))
        // One more than may run, so that the semaphore is what readers wait for.
        .maxReaders(READERS_MAX + 1)
        .filePermissions(0600)
        .flags(
            EnvFlags.MDB_NOSYNC,
            EnvFlags.MDB_NOMETASYNC,
            // Ties a reader to its transaction, not to its thread, which may be a virtual one.
            EnvFlags.MDB_NOTLS)
        .open(directory);
  }

  private static boolean lacksAddressSpace(LmdbException failure) {
    return failure instanceof LmdbNativeException call && call.resultCode() == ENOMEM;
  }

  /**
   * Returns a map size that fits this many rows of any size, plus the tables with their own row
   * limits. It only costs address space: the file grows with its contents.
   */
  public static long mapBytesFor(long rows) {
    return (rows + Schema.CURRENT.ownRowsMax()) * ROW_BYTES_MAX;
  }

  @Override
  public <R> R read(Function<? super View, R> query) {
    return readTables(query);
  }

  <R> R readTables(Function<? super LmdbTables, R> query) {
    return lock.reading(() ->
        storing(() -> readers.read(txn -> in(txn, tables -> query.apply(begin(txn, tables))))));
  }

  /**
   * Finds a reader's header. If a writer has replaced it, the reader moves to the latest commit.
   */
  private LmdbTables begin(Txn<ByteBuffer> txn, LmdbTables tables) {
    long replaced = -1;
    while (true) {
      long version = tables.headerVersion();
      if (version <= replaced) {
        throw new StoreFailedException(
            "the live store in %s has lost a commit; check the disk, and start the node again"
                .formatted(directory));
      }
      // In this order, because a header is committed before the next one is prepared.
      StoreHeader header = prepared;
      if (header.version() != version) {
        header = committed;
      }
      if (header.version() == version) {
        tables.begin(header);
        return tables;
      }
      replaced = version;
      txn.reset();
      txn.renew();
    }
  }

  @Override
  public <R> R write(Function<? super Tables, R> change) {
    return writeTables(change);
  }

  <R> R writeTables(Function<? super LmdbTables, R> change) {
    if (Thread.currentThread().isVirtual()) {
      throw new IllegalStateException(
          "LMDB's write lock belongs to a platform thread; a virtual thread can't hold it");
    }
    return lock.writing(() -> {
      try (Txn<ByteBuffer> txn = storing(env::txnWrite)) {
        heads.begin();
        R result = in(txn, tables -> prepare(tables, change));
        storing(() -> {
          txn.commit();
          return txn;
        });
        committed = prepared;
        heads.committed();
        checksums.commit();
        return result;
      } finally {
        rollBackChecksums();
      }
    });
  }

  /** Later readers must not take the changes that were undone for a reason to see other rows. */
  private void rollBackChecksums() {
    checksums.rollBack();
    if (checksums.changes() != committed.changes()) {
      committed = committed.withChanges(checksums.changes());
      prepared = committed;
    }
  }

  private <R> R prepare(LmdbTables tables, Function<? super LmdbTables, R> change) {
    tables.begin(committed);
    R result = change.apply(tables);
    prepared = tables.finish();
    return result;
  }

  @Override
  public void close() {
    lock.close(() -> {
      readers.close();
      env.close();
      checksums.close();
    });
  }

  /**
   * Returns the bytes of the map in use, up to the highest page ever written. Freed pages count as
   * used, and are reused before new ones.
   */
  public long mapUsedBytes() {
    return lock.reading(() -> (env.info().lastPageNumber + 1) * pageBytes);
  }

  /** Returns the size of the map. */
  public long mapBytes() {
    return mapSizeBytes;
  }

  private <R> R in(Txn<ByteBuffer> txn, Function<? super LmdbTables, R> function) {
    ByteBuffer pooled = keyBuffers.poll();
    ByteBuffer key = pooled == null ? LmdbDatabases.allocateKey() : pooled;
    Scope scope = new Scope(!txn.isReadOnly());
    try {
      return function.apply(
          new LmdbTables(new LmdbRows.Transaction(this, txn, scope, key), databases));
    } finally {
      scope.end();
      keyBuffers.add(key);
    }
  }

  /** Returns a table's totals after the latest commit. */
  TableTotals totalsOf(TableId<?, ?> table) {
    return committed.totals().get(databases.schema().indexOf(table));
  }

  RowChecksums checksums() {
    return checksums;
  }

  /** Returns the writer's cache, which follows this store's commits. */
  SortedHeads heads() {
    return heads;
  }

  /** Adds encryption to a table's rows, if this store has a key. */
  Rows encrypted(Rows rows, int tag, boolean writable) {
    return dataKey == null
        ? rows
        : new EncryptedRows(
            rows, new RowCipher(dataKey, tag, false), directory, writable ? heads : null);
  }

  /** Runs one LMDB call, and translates its exceptions to {@link StoreFailedException}. */
  <R> R storing(Supplier<R> call) {
    try {
      return call.get();
    } catch (LmdbException e) {
      throw failed(directory, mapSizeBytes, e);
    }
  }

  /** Returns the exception for rows that differ from what was written. */
  StoreFailedException corrupt(String found) {
    return new StoreFailedException(
        "the live store in %s gave back %s; check the disk and the memory, and start the node again, which rebuilds the store"
            .formatted(directory, found));
  }

  private static StoreFailedException failed(
      Path directory, long mapSizeBytes, LmdbException cause) {
    if (cause instanceof Env.MapFullException) {
      return new StoreFailedException(
          "the live store in %s is full: its map has %d bytes; restart the node to rebuild it, with more address space if the log warned about that"
              .formatted(directory, mapSizeBytes),
          cause);
    }
    return new StoreFailedException(
        "the live store in %s failed: %s; check the disk and the node's memory"
            .formatted(directory, cause.getMessage()),
        cause);
  }
}
