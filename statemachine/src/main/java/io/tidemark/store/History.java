package io.tidemark.store;

import java.io.Reader;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The versions of the history. Each commit that changes it starts a new generation, whose number is
 * part of LMDB's {@link StoreHeader}. So a reader can find the version that belongs to its LMDB
 * transaction without a lock.
 *
 * <p>Only {@link #acquire} and {@link #acquireCurrent} are thread-safe; all other methods need the
 * store's write lock.
 */
final class History {

  private final RocksDatabase database;
  private final ScanStarts scanStarts = new ScanStarts();
  private final EmptyRanges emptyRanges = new EmptyRanges();

  private volatile HistoryVersion current;

  /** The version that becomes current once LMDB has committed. */
  private volatile @Nullable HistoryVersion prepared;

  /** Receives the changes while a checkpoint is written. */
  private @Nullable Overlay overlay;

  History(RocksDatabase database) {
    this.database = database;
    this.current = version(0, database.totals(), Map.of());
  }

  /** Returns the version of a generation, which the caller releases; null if it is gone. */
  @Nullable HistoryVersion acquire(long generation) {
    // In this order, because a prepared version becomes current before the field is cleared.
    HistoryVersion version = prepared;
    if (version == null || version.generation() != generation) {
      version = current;
    }
    return version.generation() == generation && version.tryAcquire() ? version : null;
  }

  /** Returns the latest version, which the caller releases. */
  HistoryVersion acquireCurrent() {
    HistoryVersion version = current;
    while (!version.tryAcquire()) {
      version = current;
    }
    return version;
  }

  HistoryVersion current() {
    return current;
  }

  /** Returns the ranges that are empty in the {@link #current} version. */
  EmptyRanges emptyRanges() {
    return emptyRanges;
  }

  /** Writes changes, which readers see once LMDB has committed the returned generation. */
  long prepare(Map<byte[], byte[]> changes, HistoryTotals totals) {
    long generation = current.generation() + 1;
    if (overlay == null) {
      database.write(changes);
      prepared = version(generation, totals, changes);
    } else {
      overlay.add(generation, changes);
      prepared = version(generation, totals, Map.of());
    }
    return generation;
  }

  /** Makes the prepared version current, if there is one. */
  void commit() {
    HistoryVersion next = prepared;
    if (next != null) {
      replaceCurrent(next);
      prepared = null;
    }
  }

  /** Stores the totals and stops writing, so that a checkpoint stands at exactly this log index. */
  void freeze(long index) {
    database.writeTotals(new HistoryTotals(index, current.totals().tables()));
    overlay = new Overlay();
  }

  /** Returns the size of the changes that were held back since {@link #freeze}. */
  long overlayBytes() {
    return overlay == null ? 0 : overlay.sizeBytes();
  }

  /** Writes the changes that were held back, and resumes writing to RocksDB. */
  void thaw() {
    Map<byte[], byte[]> changes = Objects.requireNonNull(overlay).latest();
    database.write(changes);
    overlay = null;
    replaceCurrent(version(current.generation(), current.totals(), changes));
  }

  /** Releases the versions. No reader may be left. */
  void close() {
    commit();
    current.release();
  }

  /** Creates a version after {@code written} has reached RocksDB. */
  private HistoryVersion version(
      long generation, HistoryTotals totals, Map<byte[], byte[]> written) {
    RocksDatabase.Reader reader = database.new Reader();
    emptyRanges.after(written, reader);
    return new HistoryVersion(
        generation, totals, reader, scanStarts.after(written, reader), overlay);
  }

  private void replaceCurrent(HistoryVersion next) {
    HistoryVersion last = current;
    current = next;
    last.release();
  }
}
