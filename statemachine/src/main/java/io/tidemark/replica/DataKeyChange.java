package io.tidemark.replica;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.value.LogPosition;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MessageCipher;
import io.tidemark.replica.apply.LogReplay;
import io.tidemark.replica.disk.DataKeyInventory;
import io.tidemark.replica.disk.LogSegment;
import io.tidemark.replica.disk.RaftFiles;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.live.LiveStore;
import io.tidemark.replica.live.ReplicaKeys;
import io.tidemark.replica.snapshot.SnapshotSchedule;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.store.HybridStore;
import io.tidemark.store.StoreFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings all of a replica's files under the cluster's current key. It derives each step from the
 * files, so it continues after a restart without any record of its own.
 *
 * <ol>
 *   <li>If the live store has another data key, or none, a {@link StoreRewrite} replaces it.
 *   <li>The open log segment is filled up, if it has entries under another key.
 *   <li>Snapshots are taken until the earlier ones and those segments have been deleted.
 * </ol>
 */
final class DataKeyChange {
  private static final Logger LOG = LoggerFactory.getLogger(DataKeyChange.class);

  /** The pause after a failed rewrite, and the longest one between two snapshots. */
  private static final long PAUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  /** What encryption adds to a row, including the keyed hash that some have. */
  private static final int ROW_OVERHEAD_BYTES = MessageCipher.OVERHEAD_BYTES + DataKey.HASH_BYTES;

  private final Replica replica;
  private final ReplicaDirectory directory;
  private final LiveStore live;
  private final SnapshotSchedule schedule;
  private final ReplicaKeys keys;
  private final RaftFiles raft;
  private final LogReplay log;

  // Used by the apply thread, and for closing.
  private volatile @Nullable StoreRewrite rewrite;
  private long retryNanos = System.nanoTime();

  private volatile String failure = "";

  /** Counts the events that may have brought data under another key. */
  private final AtomicLong changes = new AtomicLong();

  // Guarded by this.
  private final Map<LogSegment, Set<Optional<WrappedKey>>> closedSegments = new HashMap<>();
  private DataKeyInventory inventory = DataKeyInventory.EMPTY;
  private long settledAt = -1;
  private long snapshotsFor = -1;
  private long snapshotPauseNanos;
  private long nextSnapshotNanos;

  DataKeyChange(
      Replica replica,
      ReplicaDirectory directory,
      LiveStore live,
      SnapshotSchedule schedule,
      RaftFiles raft,
      SkippedEntries skips) {
    this.replica = replica;
    this.directory = directory;
    this.live = live;
    this.schedule = schedule;
    this.keys = replica.keys();
    this.raft = raft;
    this.log = new LogReplay(raft, skips, keys);
  }

  // Called by the apply thread.

  /** Notes an entry that was applied. One that changes the key is itself under the former key. */
  void applied(@Nullable WrappedKey entryKey) {
    DataKey current = keys.current();
    if (current != null && !current.wrapped().equals(entryKey)) {
      changes.incrementAndGet();
    }
  }

  /** Notes the position of any entry that was applied. */
  void advanced(LogPosition position) {
    log.applied(position);
  }

  /** Abandons the copy, because the live store is being replaced or closed. */
  void reset() {
    changes.incrementAndGet();
    if (rewrite != null) {
      rewrite.cancel();
      rewrite = null;
    }
    schedule.keepLogAfter(Long.MAX_VALUE);
  }

  /**
   * Starts, follows or finishes a rewrite.
   *
   * @throws BrokenInvariantException if the copy differs from the live store
   */
  void poll() {
    DataKey current = keys.current();
    if (rewrite != null && (current == null || !rewrite.dataKeyId().equals(current.id()))) {
      reset();
    }
    try {
      if (rewrite != null) {
        follow(rewrite);
      } else if (current != null && needsRewrite(current) && System.nanoTime() - retryNanos >= 0) {
        begin(current);
      }
    } catch (IOException
        | UncheckedIOException
        | CompletionException
        | StoreFailedException
        | BrokenSnapshotException e) {
      // An installation may have deleted the snapshot. Finding corruption is left to the scrub.
      LOG.warn("the store could not be rewritten with the new key; trying again in a minute", e);
      failure = "; the last attempt failed: " + e.getMessage();
      retryNanos = System.nanoTime() + PAUSE_NANOS_MAX;
      reset();
    }
  }

  private boolean needsRewrite(DataKey current) {
    DataKey stored = live.key();
    return stored == null || !stored.id().equals(current.id());
  }

  private void begin(DataKey key) throws IOException {
    SnapshotStorage.Pin snapshot = replica.snapshots().pinLatest();
    if (snapshot == null) {
      schedule.takeSoon();
      return;
    }
    StoreRewrite started;
    try {
      started = new StoreRewrite(live, key, log, () -> replica.applied().index());
    } catch (IOException | RuntimeException e) {
      snapshot.close();
      throw e;
    }
    LOG.info("rewriting the store with data key {}", key.id());
    started.start(snapshot, keys.masters());
    schedule.keepLogAfter(started.copiedIndex());
    rewrite = started;
  }

  private void follow(StoreRewrite running) throws IOException {
    schedule.keepLogAfter(running.copiedIndex());
    if (running.isReady()) {
      running.finish();
      LOG.info("the store now uses data key {}", running.dataKeyId());
      rewrite = null;
      failure = "";
      reset();
    }
  }

  // Called by any thread. These may read the whole log.

  /** Takes the next step, and returns what the node must propose for it. */
  synchronized DataKeyStatus.Need advance() {
    DataKey current = keys.current();
    if (current == null) {
      return DataKeyStatus.Need.NOTHING;
    }
    if (needsRewrite(current)) {
      return DataKeyStatus.Need.ENTRY;
    }
    if (status().pending().isEmpty()) {
      schedule.purgeAtLeast(SnapshotSchedule.NO_SNAPSHOT);
      return DataKeyStatus.Need.NOTHING;
    }
    LogSegment stale = inventory.lastSegmentWithout(current.wrapped()).orElse(null);
    if (stale != null && stale.isOpen()) {
      return DataKeyStatus.Need.PADDING;
    }
    schedule.purgeAtLeast(stale == null ? SnapshotSchedule.NO_SNAPSHOT : stale.end());
    snapshotSoon();
    return DataKeyStatus.Need.ENTRY;
  }

  /** Backs off, because a long backup or transfer keeps old files however many are taken. */
  private void snapshotSoon() {
    long now = System.nanoTime();
    if (snapshotsFor != changes.get()) {
      snapshotsFor = changes.get();
      snapshotPauseNanos = TimeUnit.MILLISECONDS.toNanos(100);
    } else if (now - nextSnapshotNanos < 0) {
      return;
    }
    nextSnapshotNanos = now + snapshotPauseNanos;
    snapshotPauseNanos = Math.min(2 * snapshotPauseNanos, PAUSE_NANOS_MAX);
    schedule.takeSoon();
  }

  synchronized DataKeyStatus status() {
    long seen = changes.get();
    DataKey current = keys.current();
    if (current == null) {
      DataKey restored = live.key();
      return new DataKeyStatus(
          null, restored == null ? Set.of() : Set.of(restored.wrapped()), true, "", rewriteBytes());
    }
    WrappedKey key = current.wrapped();
    if (settledAt == seen && inventory.keys().equals(Set.of(Optional.of(key)))) {
      return new DataKeyStatus(key, Set.of(key), false, "", rewriteBytes());
    }
    // Before the files are read, because a store that is still open may write more of them.
    List<Optional<DataKey>> stores = live.openKeys();
    String pending = refresh(current, stores);
    Set<Optional<WrappedKey>> used = inventory.keys();
    stores.forEach(store -> used.add(store.map(stored -> keys.rewrap(stored).wrapped())));
    if (pending.isEmpty()) {
      settledAt = seen;
    }
    return new DataKeyStatus(
        key,
        used.stream().flatMap(Optional::stream).collect(Collectors.toSet()),
        used.contains(Optional.<WrappedKey>empty())
            || (!pending.isEmpty() && settledAt < 0 && used.size() == 1),
        pending,
        rewriteBytes());
  }

  /** Reads the files, and returns what remains to be done. */
  private String refresh(DataKey current, List<Optional<DataKey>> stores) {
    String unread = "";
    try {
      inventory = DataKeyInventory.read(directory, raft, closedSegments);
    } catch (IOException | BrokenSnapshotException e) {
      unread = "checking its files: " + e.getMessage();
    }
    if (needsRewrite(current)) {
      return "rewriting its store" + failure;
    }
    if (!stores.stream()
        .allMatch(store -> store.map(DataKey::id).equals(Optional.of(current.id())))) {
      return "deleting its former store";
    }
    if (!unread.isEmpty()) {
      return unread;
    }
    if (inventory.lastSegmentWithout(current.wrapped()).isPresent()) {
      return "replacing old log segments";
    }
    if (!Set.of(Optional.of(current.wrapped())).containsAll(inventory.snapshots())) {
      return "replacing old snapshots, which a running backup or catch-up keeps";
    }
    return inventory.leftovers().isEmpty()
        ? ""
        : "waiting for temporary files to be deleted, such as " + inventory.leftovers().getFirst();
  }

  private long rewriteBytes() {
    return live.use(store ->
        store instanceof HybridStore hybrid
            ? hybrid.mapUsedBytes()
                + hybrid.historyTotals().tables().values().stream()
                    .mapToLong(table -> table.bytes() + table.rows() * ROW_OVERHEAD_BYTES)
                    .sum()
            : 0L);
  }
}
