package io.tidemark.replica;

import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.LogPosition;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.replica.apply.AppliedListener;
import io.tidemark.replica.apply.ConflictHalt;
import io.tidemark.replica.apply.EntryApplier;
import io.tidemark.replica.disk.CopyMarker;
import io.tidemark.replica.disk.CorruptionMarker;
import io.tidemark.replica.disk.DivergenceMarker;
import io.tidemark.replica.disk.DurabilityMarker;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.replica.disk.RaftFiles;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.disk.StartCheck;
import io.tidemark.replica.live.FaultLatch;
import io.tidemark.replica.live.LiveStore;
import io.tidemark.replica.live.ReplicaKeys;
import io.tidemark.replica.live.StoreFactory;
import io.tidemark.replica.snapshot.SnapshotBounds;
import io.tidemark.replica.snapshot.SnapshotLoader;
import io.tidemark.replica.snapshot.SnapshotSchedule;
import io.tidemark.replica.snapshot.SnapshotWriter;
import io.tidemark.replica.transfer.CheckpointReceiver;
import io.tidemark.replica.transfer.CheckpointSender;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.LogicalBackup;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.StoreFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member's copy of the replicated state, and the files that it is rebuilt from.
 *
 * <ol>
 *   <li>Every startup discards the live store and rebuilds it from the newest verified snapshot. A
 *       missing or corrupt file aborts startup.
 *   <li>The apply thread never writes snapshots.
 *   <li>A snapshot is only reported once it is verified and durable.
 * </ol>
 *
 * <p>One thread at a time starts, applies and loads. Any thread may read, or prepare a snapshot
 * installation.
 */
public final class Replica {

  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private final ReplicaDirectory directory;
  private final FaultLatch faults;
  private final ConflictHalt conflicts;
  private final AppliedListener listener;
  private final RaftEvents events;
  private final ReplicaKeys keys;
  private final LiveStore live;
  private final SnapshotStorage snapshots;
  private final SnapshotSchedule schedule;
  private final SnapshotWriter writer;
  private final SnapshotLoader loader;
  private final EntryApplier applier;
  private final Scrubber scrubber;
  private final CheckpointSender sender;
  private final CheckpointReceiver receiver;
  private volatile @Nullable Opened opened;

  /** Whether the newest snapshot was checked at feature level 6. Only used by the apply thread. */
  private boolean migrationChecked;

  /** The state that is available once Ratis has opened its storage. */
  private record Opened(
      String clusterId,
      RaftFileSync fileSync,
      DurabilityMarkerFile markerFile,
      SkippedEntries skips,
      DataKeyChange keyChange)
      implements EntryApplier.ReplicaFiles {

    @Override
    public void keyApplied(@Nullable WrappedKey entryKey) {
      keyChange.applied(entryKey);
    }

    @Override
    public void advanced(LogPosition position) {
      keyChange.advanced(position);
    }

    @Override
    public void confirmConfiguration(LogPosition position) {
      fileSync.confirmConfiguration(position);
    }
  }

  public Replica(
      ReplicaDirectory directory,
      StoreFactory stores,
      MasterKeys masters,
      SnapshotBounds bounds,
      FaultLatch faults,
      AppliedListener listener,
      RaftEvents events) {
    this.directory = directory;
    this.faults = faults;
    this.conflicts = new ConflictHalt(directory, faults);
    this.listener = listener;
    this.events = events;
    this.keys = new ReplicaKeys(masters);
    this.live = new LiveStore(directory.live(), stores);
    this.snapshots = new SnapshotStorage(directory);
    this.sender =
        new CheckpointSender(
            snapshots,
            (detail, cause) -> faults.halt(Fault.Cause.SNAPSHOT_BROKEN, detail, cause),
            events,
            System::nanoTime);
    this.schedule =
        new SnapshotSchedule(bounds, snapshots, sender, () -> applied().index(), faults, events);
    this.writer = new SnapshotWriter(live, snapshots, directory.outgoing(), schedule, keys);
    this.loader = new SnapshotLoader(directory, snapshots, live, schedule, masters);
    this.applier =
        new EntryApplier(
            live, keys, loader, schedule, writer, faults, conflicts, listener, this::opened);
    this.receiver =
        new CheckpointReceiver(
            snapshots.checkpoints(), writer::deleteUnusedFilesSoon, events, System::nanoTime);
    this.scrubber = new Scrubber(live, snapshots, new CorruptionMarker(directory), faults);
  }

  /**
   * Rebuilds the state that the log is applied to.
   *
   * @throws IOException after halting the node
   */
  public void start(String clusterId, RaftFiles raft) throws IOException {
    faults.load(() -> {
      directory.create();
      new DivergenceMarker(directory).requireAbsent();
      conflicts.checkMarker();
      snapshots.open();
      receiver.open();
      DurabilityMarkerFile markerFile = DurabilityMarkerFile.open(directory.durabilityMarker());
      new StartCheck(raft, snapshots.position()).require(markerFile.marker(), clusterId);
      SkippedEntries skips = SkippedEntries.open(directory.root());
      opened =
          new Opened(
              clusterId,
              new RaftFileSync(raft, markerFile, writer, faults),
              markerFile,
              skips,
              new DataKeyChange(this, directory, live, schedule, raft, skips));
      live.clear();
      rebuild();
      scrubber.verifyIfSuspect();
      if (markerFile.marker() == null) {
        markerFile.begin(DurabilityMarker.empty(clusterId));
      }
      markerFile.update(last -> last.withSnapshot(snapshots.position()));
    });
    scrubber.start();
  }

  /**
   * Prepares for Ratis to rename a received snapshot into place.
   *
   * @param loading whether Ratis considers the previous snapshot to be still loading
   * @throws RuntimeException if the snapshot is invalid, or the previous one is still loading
   */
  public void beginInstall(boolean loading) {
    try {
      new CopyMarker(directory).set();
      snapshots.beginInstall(loading);
    } catch (RuntimeException e) {
      if (e instanceof BrokenSnapshotException) {
        receiver.recheck();
      }
      events.snapshotRefused(e);
      throw e;
    }
  }

  /**
   * Loads the snapshot that was renamed into place. No other can be installed before {@link
   * #finishInstall}.
   *
   * @throws IOException after halting the node
   */
  public void endInstall() throws IOException {
    faults.load(() -> {
      snapshots.endInstall();
      rebuild();
      Path installed = snapshots.latestFile();
      if (installed != null) {
        SnapshotFile.claimedManifest(installed).ifPresent(receiver::installed);
      }
      opened().markerFile().update(last -> last.withSnapshot(snapshots.position()));
    });
  }

  /** Allows the next installation, after this one was loaded or abandoned. */
  public void finishInstall() {
    snapshots.finishInstall();
    writer.deleteUnusedFilesSoon();
  }

  /**
   * Reports a finished snapshot, or else starts one in the background if one is due.
   *
   * @return the index up to which the log may be purged, if a snapshot finished since the last
   *     call; {@link SnapshotSchedule#NO_SNAPSHOT} if none did, or if the whole log must be kept
   */
  public long snapshot() {
    faults.requireHealthy();
    if (!migrationChecked && live.read(View::cluster).featureLevel() >= FeatureLevel.CHECKPOINTS) {
      migrationChecked = true;
      if (loader.needsMigration()) {
        LOG.info("migrating to snapshots with checkpoints; the next snapshot completes that");
        schedule.takeSoon();
      }
    }
    receiver.discardIfIdle();
    try {
      keyChange().poll();
    } catch (RuntimeException e) {
      throw faults.halt(FaultLatch.causeOf(e), "rewriting the store failed: " + e.getMessage(), e);
    }
    return schedule.poll(applier.deliveredIndex(), () -> writer.begin(opened().markerFile()));
  }

  /**
   * Takes a snapshot of everything applied so far. Any thread may call it.
   *
   * @return a future of the newest snapshot's position
   */
  public CompletableFuture<LogPosition> takeSnapshotNow() {
    faults.requireHealthy();
    return writer.takeNow(opened().markerFile());
  }

  public long snapshotProgress() {
    return writer.progress();
  }

  public <R> R read(Function<? super View, R> query) {
    try {
      return live.read(query);
    } catch (StoreFailedException e) {
      throw faults.halt(FaultLatch.causeOf(e), "a read failed: " + e.getMessage(), e);
    }
  }

  /** Returns the position of the last applied entry. */
  public LogPosition applied() {
    return applier.applied();
  }

  /** Scrubs the history now, on the calling thread. */
  void scrub() {
    scrubber.scrub();
  }

  public EntryApplier applier() {
    return applier;
  }

  /** Makes new log segments durable before their contents are acknowledged. */
  public void syncSegments() {
    opened().fileSync().syncSegments();
  }

  /** Notes that the log is about to be truncated from this index. */
  public void replaceFrom(long index) {
    opened().fileSync().replaceFrom(index);
  }

  /** Opens a backup of everything applied so far, with temporary files in {@code work}. */
  public LogicalBackup openBackup(Path work) throws IOException {
    return PinnedBackup.open(this, work, faults);
  }

  public ReplicaKeys keys() {
    return keys;
  }

  public DataKeyStatus keyStatus() {
    return keyChange().status();
  }

  public DataKeyStatus.Need advanceKeyChange() {
    return keyChange().advance();
  }

  private DataKeyChange keyChange() {
    return opened().keyChange();
  }

  public CheckpointSender sender() {
    return sender;
  }

  public CheckpointReceiver receiver() {
    return receiver;
  }

  public SnapshotStorage snapshots() {
    return snapshots;
  }

  /**
   * Closes the replica. Unless it was halted, records the applied position in the durability
   * marker.
   */
  public void close() throws IOException {
    receiver.close();
    scrubber.close();
    writer.close();
    Opened files = opened;
    if (files != null) {
      files.keyChange().reset();
    }
    live.close();
    if (files != null && faults.isHealthy() && applied().index() >= 0) {
      files.markerFile().update(last -> last.withApplied(applied()));
    }
  }

  /** Replaces the live store with a new one, loaded from the newest snapshot. */
  private void rebuild() throws IOException {
    String clusterId = opened().clusterId();
    LogPosition position = snapshots.position();
    keyChange().reset();
    loader.load(clusterId);
    live.use(store -> {
      keys.loaded(store);
      return store;
    });
    migrationChecked = false;
    ClusterRecord cluster = live.read(View::cluster);
    if (!cluster.applied().equals(position) || !cluster.clusterId().equals(clusterId)) {
      throw new IOException(
          "the newest snapshot is of cluster %s at %s, its name and this node say cluster %s at %s"
              .formatted(cluster.clusterId(), cluster.applied(), clusterId, position));
    }
    live.read(view -> Optional.ofNullable(ArchiveRecord.of(view))).ifPresent(conflicts::check);
    schedule.loaded(position.index());
    listener.stateReplaced(cluster);
    applier.loaded(position);
  }

  private Opened opened() {
    return Objects.requireNonNull(opened, "not started");
  }
}
