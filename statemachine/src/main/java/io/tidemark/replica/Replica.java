package io.tidemark.replica;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.encryption.EncryptionRules;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.LaterLevelException;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.crypto.DecryptionException;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.encoding.UnsupportedVersionException;
import io.tidemark.replica.disk.CorruptionMarker;
import io.tidemark.replica.disk.DivergenceMarker;
import io.tidemark.replica.disk.DurabilityMarker;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.replica.disk.RaftFiles;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.disk.StartCheck;
import io.tidemark.replica.disk.StoredConfiguration;
import io.tidemark.replica.transfer.CheckpointReceiver;
import io.tidemark.replica.transfer.CheckpointSender;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.StoreFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member's copy of the replicated state, and the files that it is rebuilt from.
 *
 * <ol>
 *   <li>Every startup discards the live store and rebuilds it from the newest verified snapshot. A
 *       missing or corrupt file aborts startup.
 *   <li>Entries are applied atomically, exactly once, and in log order.
 *   <li>An entry that can't be applied halts this node; nothing is applied after it.
 *   <li>The apply thread never writes snapshots.
 *   <li>A snapshot is only reported once it is verified and durable.
 * </ol>
 *
 * <p>One thread at a time starts, applies and loads. Any thread may read, or prepare a snapshot
 * installation.
 */
final class Replica {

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
  private final Scrubber scrubber;
  private final CheckpointSender sender;
  private final CheckpointReceiver receiver;
  private volatile LogPosition applied = LogPosition.NOTHING;
  private volatile @Nullable Opened opened;

  /** Only used by the apply thread. */
  private boolean appliedSinceStart;

  /** Whether the newest snapshot was checked at feature level 6. Only used by the apply thread. */
  private boolean migrationChecked;

  /** The state that is available once Ratis has opened its storage. */
  private record Opened(
      String clusterId,
      RaftFiles raft,
      DurabilityMarkerFile markerFile,
      SkippedEntries skips,
      DataKeyChange keyChange) {}

  Replica(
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
        new SnapshotSchedule(bounds, snapshots, sender, () -> applied.index(), faults, events);
    this.writer = new SnapshotWriter(live, snapshots, directory.outgoing(), schedule, keys);
    this.loader = new SnapshotLoader(directory, snapshots, live, schedule, masters);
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
  void start(String clusterId, RaftFiles raft) throws IOException {
    faults.load(
        () -> {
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
                  raft,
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
  void beginInstall(boolean loading) {
    try {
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
  void endInstall() throws IOException {
    faults.load(
        () -> {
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
  void finishInstall() {
    snapshots.finishInstall();
    writer.deleteUnusedFilesSoon();
  }

  /**
   * Applies the commands of an entry.
   *
   * @param entryBytes the entry's size in the log
   * @param stored the commands as the log stores them
   */
  List<Reply> apply(
      LogPosition position, int entryBytes, ByteString stored, Supplier<Entry> decoded) {
    if (opened().skips().skipped().contains(position)) {
      LOG.warn(
          "entry {} is skipped, as all members have agreed: none of its commands are applied",
          position);
      advance(position);
      return List.of();
    }
    return faults.apply(position, () -> applyAndNotify(position, entryBytes, stored, decoded));
  }

  private List<Reply> applyAndNotify(
      LogPosition position, int entryBytes, ByteString stored, Supplier<Entry> decoded) {
    WrappedKey key = EncryptedEntry.keyOf(stored.asReadOnlyByteBuffer());
    Entry entry;
    List<Reply> replies;
    try {
      entry = decoded.get();
      opened().skips().retry(position);
      if (key != null && keys.current() == null && live.key() == null) {
        loader.encrypt(keys.unwrap(key));
      }
      replies = live.write(tables -> applyCommands(tables, position, key, entry));
    } catch (RuntimeException e) {
      recordFailure(position, e);
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException("the replica's files can't be written", e);
    }
    conflicts.check(replies);
    keys.applied(key, replies);
    keyChange().applied(key);
    listener.applied(position, entry, replies);
    listener.logged(() -> AppliedEntry.commands(position, stored.toByteArray()), replies);
    schedule.executed(entry.envelopes().size());
    afterApply(position, entryBytes);
    return replies;
  }

  /**
   * Applies an entry's commands, for the live store and for a replay alike.
   *
   * @param key what the entry was encrypted with; null for none
   */
  static List<Reply> applyCommands(
      Tables tables, LogPosition position, @Nullable WrappedKey key, Entry entry) {
    if (key != null) {
      EncryptionRules.adopt(tables, key);
    }
    return ReplicatedState.apply(tables, position, entry);
  }

  /**
   * Records the failure, so that an entry which fails on every member can be skipped. Failures of
   * the store and of decryption don't qualify. Neither do entries from a later version, which may
   * have applied them and responded.
   */
  private void recordFailure(LogPosition position, RuntimeException thrown) {
    if (thrown instanceof StoreFailedException
        || thrown instanceof DecryptionException
        || thrown instanceof MissingKeyException
        || thrown instanceof UncheckedIOException
        || thrown instanceof LaterLevelException
        || thrown instanceof UnsupportedVersionException) {
      return;
    }
    try {
      opened().skips().fail(position);
    } catch (IOException e) {
      LOG.warn("could not record the failure of entry {}", position, e);
    }
  }

  /** Applies an entry that has no commands. */
  void advance(LogPosition position) {
    change(AppliedEntry.empty(position), tables -> ReplicatedState.advance(tables, position));
  }

  /** Applies a membership change. */
  void changeMembers(LogPosition position, Membership members) {
    change(
        AppliedEntry.configuration(position, members),
        tables -> ReplicatedState.changeMembers(tables, position, members));
    confirmConfiguration(position);
    listener.membersChanged(live.read(View::cluster));
  }

  private void change(AppliedEntry entry, Consumer<Tables> change) {
    LogPosition position = entry.position();
    faults.apply(
        position,
        () -> {
          live.write(
              tables -> {
                change.accept(tables);
                return position;
              });
          listener.logged(() -> entry, List.of());
          afterApply(position, 0);
          return position;
        });
  }

  private void afterApply(LogPosition position, int entryBytes) {
    schedule.applied(position.index(), entryBytes);
    keyChange().advanced(position);
    publishApplied(position);
    if (!appliedSinceStart) {
      appliedSinceStart = true;
      writer.record(opened().markerFile(), last -> last.withApplied(position));
    }
  }

  /** Publishes the position first, so that threads woken by the listener see it. */
  private void publishApplied(LogPosition position) {
    applied = position;
    listener.advanced(position);
  }

  /**
   * Makes this member's vote durable before it acknowledges anything to the leader it voted for.
   */
  void syncVote() {
    onRaftFiles("the vote", RaftFiles::fsyncDirectory);
  }

  /** Fsyncs the directory entries of new log segments before their contents are acknowledged. */
  void syncSegments() {
    onRaftFiles("a segment of the log", RaftFiles::fsyncNewSegments);
  }

  /** Notes that the log is about to be truncated from this index. */
  void replaceFrom(long index) {
    opened().raft().replaceFrom(index);
  }

  /**
   * Verifies and fsyncs Ratis' configuration file. Ratis only logs a failure to write it, and does
   * not fsync its directory.
   */
  private void confirmConfiguration(LogPosition position) {
    onRaftFiles(
        "the configuration of index " + position.index(),
        raft -> {
          StoredConfiguration stored = raft.configuration();
          if (stored.index() < position.index()) {
            throw new IOException("raft-meta.conf does not hold it; check the disk");
          }
          raft.fsyncDirectory();
          StoredConfiguration confirmed = stored.at(position.index());
          writer.record(opened().markerFile(), last -> last.withConfiguration(confirmed));
        });
  }

  private void onRaftFiles(String what, RaftFilesStep step) {
    try {
      step.run(opened().raft());
    } catch (IOException e) {
      throw faults.halt(
          Fault.Cause.LOG_FAILED, "%s was not stored: %s".formatted(what, e.getMessage()), e);
    }
  }

  @FunctionalInterface
  private interface RaftFilesStep {
    void run(RaftFiles raft) throws IOException;
  }

  /**
   * Reports a finished snapshot, or else starts one in the background if one is due.
   *
   * @return the index up to which the log may be purged, if a snapshot finished since the last
   *     call; {@link SnapshotSchedule#NO_SNAPSHOT} if none did, or if the whole log must be kept
   */
  long snapshot() {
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
    return schedule.poll(applied.index(), () -> writer.begin(opened().markerFile()));
  }

  /**
   * Takes a snapshot of everything applied so far. Any thread may call it.
   *
   * @return a future of the newest snapshot's position
   */
  CompletableFuture<LogPosition> takeSnapshotNow() {
    faults.requireHealthy();
    return writer.takeNow(opened().markerFile());
  }

  <R> R read(Function<? super View, R> query) {
    try {
      return live.read(query);
    } catch (StoreFailedException e) {
      throw faults.halt(FaultLatch.causeOf(e), "a read failed: " + e.getMessage(), e);
    }
  }

  /** Returns the position of the last applied entry. */
  LogPosition applied() {
    return applied;
  }

  /** Scrubs the history now, on the calling thread. */
  void scrub() {
    scrubber.scrub();
  }

  ReplicaKeys keys() {
    return keys;
  }

  DataKeyChange keyChange() {
    return opened().keyChange();
  }

  CheckpointSender sender() {
    return sender;
  }

  CheckpointReceiver receiver() {
    return receiver;
  }

  SnapshotStorage snapshots() {
    return snapshots;
  }

  /**
   * Closes the replica. Unless it was halted, records the applied position in the durability
   * marker.
   */
  void close() throws IOException {
    receiver.close();
    scrubber.close();
    writer.close();
    Opened files = opened;
    if (files != null) {
      files.keyChange().reset();
    }
    live.close();
    if (files != null && faults.isHealthy() && applied.index() >= 0) {
      files.markerFile().update(last -> last.withApplied(applied));
    }
  }

  /** Replaces the live store with a new one, loaded from the newest snapshot. */
  private void rebuild() throws IOException {
    String clusterId = opened().clusterId();
    LogPosition position = snapshots.position();
    keyChange().reset();
    loader.load(clusterId);
    live.use(
        store -> {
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
    publishApplied(position);
  }

  private Opened opened() {
    return Objects.requireNonNull(opened, "not started");
  }
}
