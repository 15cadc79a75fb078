package io.tidemark.store;

import java.lang.foreign.Arena;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.StampedLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What was last written to each row of an LMDB store, kept in memory. A checksum on the disk only
 * proves that a row was written once; this one proves that it is the latest (ADR 40).
 *
 * <ol>
 *   <li>It describes the rows as the writer sees them. {@link #rollBack} returns it to the last
 *       commit.
 *   <li>A reader sees an earlier commit. If a row differs from its entry, the reader asks whether
 *       that {@linkplain #mayHaveChanged has changed} since. The writer verifies each row before it
 *       changes the entry.
 * </ol>
 *
 * <p>One thread at a time changes it; any thread may read it.
 */
final class RowChecksums implements AutoCloseable {

  /** Stands for a number of {@link #changes} that a reader doesn't know yet. */
  static final long UNKNOWN = Integer.MIN_VALUE;

  /** How many committed changes are remembered for readers. Only long scans fall further behind. */
  static final int RECENT_MAX = 1 << 13;

  /** Growing one table of this many takes a few milliseconds at the row limit. */
  private static final int TABLES = 32;

  /**
   * @param checksum that of the row's key and stored value
   * @param next {@link RowHash#low} of the following row, which proves that a scan skipped none
   */
  record Entry(int checksum, int next) {}

  private record Undo(RowHash row, @Nullable Entry entry) {}

  private final RowHash.Function hash = new RowHash.Function(new SecureRandom());
  private final Arena arena = Arena.ofShared();
  private final List<ChecksumTable> tables =
      Stream.generate(() -> new ChecksumTable(arena)).limit(TABLES).toList();

  /** Guards the tables and the fields below. */
  private final StampedLock lock = new StampedLock();

  private final List<Undo> uncommitted = new ArrayList<>();

  /** {@link RowHash#high} of the latest committed changes, as a ring. */
  private final long[] recent = new long[RECENT_MAX];

  private volatile long changes;

  RowHash hash(int tag, byte[] key) {
    return hash.of(tag, key);
  }

  /** Returns null if there is no such row. */
  @Nullable Entry get(RowHash row) {
    long stamp = lock.tryOptimisticRead();
    Entry entry = tableOf(row).get(row);
    if (lock.validate(stamp)) {
      return entry;
    }
    stamp = lock.readLock();
    try {
      return tableOf(row).get(row);
    } finally {
      lock.unlockRead(stamp);
    }
  }

  /**
   * @param entry null for a row that was deleted
   */
  void set(RowHash row, @Nullable Entry entry) {
    long stamp = lock.writeLock();
    try {
      uncommitted.add(new Undo(row, tableOf(row).get(row)));
      store(row, entry);
    } finally {
      lock.unlockWrite(stamp);
    }
  }

  void commit() {
    long stamp = lock.writeLock();
    try {
      remember();
    } finally {
      lock.unlockWrite(stamp);
    }
  }

  /** Undoes the changes since the last commit. They still count, as a reader may have seen one. */
  void rollBack() {
    long stamp = lock.writeLock();
    try {
      uncommitted.reversed().forEach(undo -> store(undo.row(), undo.entry()));
      remember();
    } finally {
      lock.unlockWrite(stamp);
    }
  }

  /** Returns the number of changes, with the uncommitted ones. Only the writer may call it. */
  long changes() {
    return changes + uncommitted.size();
  }

  /** Returns whether a reader is so far behind that any row may have changed. */
  boolean hasForgotten(long changesSeen) {
    return changes - changesSeen > RECENT_MAX;
  }

  /** Returns false if a row's entry is certainly what it was after this many changes. */
  boolean mayHaveChanged(RowHash row, long changesSeen) {
    long stamp = lock.readLock();
    try {
      boolean found = hasForgotten(changesSeen);
      for (long i = changesSeen; i < changes && !found; i++) {
        found = recent[(int) (i % RECENT_MAX)] == row.high();
      }
      return found || uncommitted.stream().anyMatch(undo -> undo.row().equals(row));
    } finally {
      lock.unlockRead(stamp);
    }
  }

  /** Returns the memory that it uses off the heap. */
  long sizeBytes() {
    return tables.stream().mapToLong(ChecksumTable::sizeBytes).sum();
  }

  @Override
  public void close() {
    arena.close();
  }

  private void store(RowHash row, @Nullable Entry entry) {
    if (entry == null) {
      tableOf(row).remove(row);
    } else {
      tableOf(row).put(row, entry);
    }
  }

  private void remember() {
    long count = changes;
    for (Undo undo : uncommitted) {
      recent[(int) (count++ % RECENT_MAX)] = undo.row().high();
    }
    changes = count;
    uncommitted.clear();
  }

  private ChecksumTable tableOf(RowHash row) {
    return tables.get((int) row.high() & (TABLES - 1));
  }
}
