package io.tidemark.replica.disk;

import io.tidemark.core.value.LogPosition;
import io.tidemark.files.DurableFiles;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.Manifest;
import io.tidemark.snapshot.SnapshotFile;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;

/**
 * Manages the snapshots on disk, both local and received.
 *
 * <ol>
 *   <li>A file named {@code snapshot.TERM_INDEX} was complete, verified and durable before it got
 *       that name.
 *   <li>While Ratis moves a received snapshot into place, nothing else touches the directory.
 *   <li>The latest snapshot reported to Ratis only moves forward.
 * </ol>
 *
 * <p>Ratis' {@code SimpleStateMachineStorage} is not used, because it treats an unreadable
 * directory as "no snapshot". This class writes no MD5 files: Ratis computes that digest while
 * sending, the receiver compares it, and the file has its own checksum.
 *
 * <p>Thread-safe.
 */
public final class SnapshotStorage implements StateMachineStorage {

  /** The number of snapshots retained; a leader may still be sending the second newest. */
  static final int SNAPSHOTS_KEPT = 2;

  private static final Pattern NAME = Pattern.compile("snapshot\\.(\\d{1,18})_(\\d{1,18})");

  /** What Ratis appends to the directory that it moves out of the way. */
  private static final String MOVED_AWAY = ".tmp";

  private final ReplicaDirectory directory;
  private final CheckpointStorage checkpoints;

  /** The number of users of each pinned snapshot file. */
  private final Map<Path, Integer> pins = new HashMap<>();

  private volatile @Nullable SingleFileSnapshotInfo latest;
  private boolean installing;

  public SnapshotStorage(ReplicaDirectory directory) {
    this.directory = directory;
    this.checkpoints = new CheckpointStorage(directory.checkpoints());
  }

  /** Returns the storage of the snapshots' checkpoints. */
  public CheckpointStorage checkpoints() {
    return checkpoints;
  }

  /**
   * A snapshot that is kept, with its checkpoint, until the pin is closed. An installation still
   * replaces the file.
   */
  public final class Pin implements AutoCloseable {
    private final SingleFileSnapshotInfo snapshot;
    private final Optional<String> manifestId;
    private boolean closed;

    private Pin(SingleFileSnapshotInfo snapshot) throws IOException {
      this.snapshot = snapshot;
      this.manifestId = SnapshotFile.claimedManifest(file());
      pins.merge(file(), 1, Integer::sum);
      manifestId.ifPresent(checkpoints::retain);
    }

    public SingleFileSnapshotInfo snapshot() {
      return snapshot;
    }

    public Path file() {
      return snapshot.getFile().getPath();
    }

    /** Returns the id of the checkpoint's manifest; empty for a logical snapshot. */
    public Optional<String> manifestId() {
      return manifestId;
    }

    @Override
    public void close() {
      synchronized (SnapshotStorage.this) {
        if (!closed) {
          closed = true;
          pins.computeIfPresent(file(), (_, users) -> users == 1 ? null : users - 1);
          manifestId.ifPresent(checkpoints::release);
        }
      }
    }
  }

  /** Pins the newest snapshot. Returns null if there is none, or if it is being replaced. */
  public synchronized @Nullable Pin pinLatest() throws IOException {
    SingleFileSnapshotInfo snapshot = latest;
    return snapshot == null || installing ? null : new Pin(snapshot);
  }

  /** Deletes the checkpoint files that no snapshot needs. Call it on the thread that adds them. */
  public synchronized void deleteUnusedCheckpointFiles() throws IOException {
    if (installing) {
      return;
    }
    Set<String> manifestIds = new HashSet<>();
    List<Path> snapshots = snapshotsIn(directory.snapshots());
    Path newest = latestFile();
    // An unreadable directory or header must not make files look unused.
    if (newest != null && !snapshots.contains(newest)) {
      throw new NoSuchFileException(newest.toString());
    }
    for (Path snapshot : snapshots) {
      if (SnapshotFile.claimedCluster(snapshot).isEmpty()) {
        throw BrokenSnapshotException.of(snapshot, "has a corrupt header");
      }
      SnapshotFile.claimedManifest(snapshot).ifPresent(manifestIds::add);
    }
    checkpoints.deleteAllExcept(manifestIds);
  }

  /** Cleans up after an interrupted run and finds the newest snapshot. */
  public synchronized void open() throws IOException {
    undoHalfInstall();
    Files.createDirectories(directory.snapshots());
    DurableFiles.deleteTree(directory.incoming());
    Files.createDirectories(directory.incoming());
    DurableFiles.deleteTree(directory.outgoing());
    Files.createDirectories(directory.outgoing());
    loadLatest();
  }

  /** Returns the position of the newest snapshot, or {@link LogPosition#NOTHING}. */
  public LogPosition position() {
    SingleFileSnapshotInfo snapshot = latest;
    return snapshot == null
        ? LogPosition.NOTHING
        : new LogPosition(snapshot.getTerm(), snapshot.getIndex());
  }

  /** Returns the newest snapshot's file, or null. */
  public @Nullable Path latestFile() {
    SingleFileSnapshotInfo snapshot = latest;
    return snapshot == null ? null : snapshot.getFile().getPath();
  }

  /**
   * Moves a snapshot to its final name, if it is the newest and no installation is in progress.
   *
   * @param file a verified snapshot; it is either moved or deleted
   * @return whether it was published
   */
  public synchronized boolean publish(Path file, LogPosition position) throws IOException {
    if (installing || position.index() <= position().index()) {
      Files.delete(file);
      return false;
    }
    DurableFiles.fsync(file);
    Path target = directory.snapshots().resolve(nameOf(position));
    DurableFiles.move(file, target);
    latest = describe(target);
    deleteOld();
    return true;
  }

  /**
   * Prepares for Ratis to rename the received directory into place. Its contents must be complete
   * and durable before the rename.
   *
   * @param loading whether Ratis considers the previous snapshot to be still loading
   * @throws RuntimeException if the snapshot is invalid, or the previous one is still loading; the
   *     received files are then deleted, nothing else has changed, and the leader sends another
   */
  public void beginInstall(boolean loading) {
    if (!startInstall(loading)) {
      refuse();
    }
    boolean accepted = false;
    try {
      acceptReceived();
      accepted = true;
    } catch (IOException e) {
      throw new UncheckedIOException("the received snapshot can't be made durable", e);
    } finally {
      if (!accepted) {
        finishInstall();
      }
    }
  }

  private synchronized boolean startInstall(boolean loading) {
    if (installing || loading) {
      return false;
    }
    installing = true;
    return true;
  }

  private void refuse() {
    try {
      deleteReceived();
    } catch (IOException e) {
      throw new UncheckedIOException("a snapshot that came too early can't be deleted", e);
    }
    throw new IllegalStateException("the last installed snapshot is still being loaded");
  }

  /**
   * Deletes all received snapshots, complete or partial. Otherwise each of the leader's retries
   * would use more disk space. Must not be called while an installation is starting.
   */
  public void deleteReceived() throws IOException {
    for (Path received : DurableFiles.list(directory.incoming())) {
      DurableFiles.deleteTree(received);
    }
  }

  /** Makes Ratis' rename of the received directory durable, and finds the snapshot in it. */
  public synchronized void endInstall() throws IOException {
    DurableFiles.fsyncDirectory(directory.root());
    loadLatest();
  }

  /** Allows the next installation, after this one was loaded or abandoned. */
  public synchronized void finishInstall() {
    installing = false;
  }

  /** Deletes everything received except the directory that Ratis is about to rename. */
  private void acceptReceived() throws IOException {
    for (Path received : DurableFiles.list(directory.incoming())) {
      boolean accepted = false;
      try {
        accepted = accept(received);
      } finally {
        if (!accepted) {
          DurableFiles.deleteTree(received);
        }
      }
    }
  }

  private boolean accept(Path received) throws IOException {
    for (Path file : snapshotsIn(received)) {
      // Ratis writes the MD5 file when the last chunk has come: without it, this is a leftover.
      if (Files.exists(received.resolve(file.getFileName() + ".md5"))) {
        SnapshotFile.verifyWithoutKey(file);
        Optional<String> manifestId = SnapshotFile.claimedManifest(file);
        if (manifestId.isPresent()) {
          Manifest.read(directory.checkpoints(), manifestId.get())
              .requireFiles(directory.checkpoints());
        }
        DurableFiles.fsyncWithFiles(received);
        return true;
      }
    }
    return false;
  }

  /** Returns the snapshot that a start would load, or null. Changes nothing. */
  public static @Nullable Path newestIn(ReplicaDirectory directory) throws IOException {
    List<Path> old = movedAway(directory);
    boolean halfInstalled = !old.isEmpty() && !Files.exists(directory.snapshots());
    List<Path> all = snapshotsIn(halfInstalled ? old.getLast() : directory.snapshots());
    return all.isEmpty() ? null : all.getLast();
  }

  private static List<Path> movedAway(ReplicaDirectory directory) throws IOException {
    String prefix = directory.snapshots().getFileName() + MOVED_AWAY;
    return DurableFiles.list(directory.root()).stream()
        .filter(path -> path.getFileName().toString().startsWith(prefix))
        .toList();
  }

  /** Restores the snapshot directory after a crash between the two renames of an installation. */
  private void undoHalfInstall() throws IOException {
    List<Path> old = movedAway(directory);
    if (!old.isEmpty() && !Files.exists(directory.snapshots())) {
      DurableFiles.move(old.getLast(), directory.snapshots());
    }
    for (Path leftover : old) {
      DurableFiles.deleteTree(leftover);
    }
  }

  /** Finds the newest snapshot. It is verified afterwards, when it is loaded. */
  private void loadLatest() throws IOException {
    List<Path> all = snapshotsIn(directory.snapshots());
    latest = all.isEmpty() ? null : describe(all.getLast());
  }

  private void deleteOld() throws IOException {
    List<Path> all = snapshotsIn(directory.snapshots());
    for (Path old : all.subList(0, Math.max(0, all.size() - SNAPSHOTS_KEPT))) {
      if (!pins.containsKey(old)) {
        Files.deleteIfExists(old);
      }
    }
  }

  /** Lists the snapshots, oldest first. */
  static List<Path> snapshotsIn(Path home) throws IOException {
    return DurableFiles.list(home).stream()
        .filter(path -> NAME.matcher(path.getFileName().toString()).matches())
        .sorted(Comparator.comparingLong(path -> positionOf(path).index()))
        .toList();
  }

  public static String nameOf(LogPosition position) {
    return "snapshot.%d_%d".formatted(position.term(), position.index());
  }

  private static LogPosition positionOf(Path file) {
    Matcher matcher = NAME.matcher(file.getFileName().toString());
    if (!matcher.matches()) {
      throw new IllegalArgumentException("not the name of a snapshot: " + file);
    }
    return new LogPosition(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
  }

  private static SingleFileSnapshotInfo describe(Path file) {
    LogPosition position = positionOf(file);
    return new SingleFileSnapshotInfo(
        new FileInfo(file, null), TermIndex.valueOf(position.term(), position.index()));
  }

  // Called by Ratis.

  @Override
  public @Nullable SingleFileSnapshotInfo getLatestSnapshot() {
    return latest;
  }

  @Override
  public File getSnapshotDir() {
    return directory.snapshots().toFile();
  }

  @Override
  public File getTmpDir() {
    return directory.incoming().toFile();
  }

  /** Does nothing: the replica opens it, after Ratis has opened its own storage. */
  @Override
  public void init(RaftStorage raftStorage) {}

  /** Does nothing: Ratis never calls it. */
  @Override
  public void format() {}

  /** Does nothing: old snapshots are deleted when a new one is published, off the apply thread. */
  @Override
  public void cleanupOldSnapshots(SnapshotRetentionPolicy snapshotRetentionPolicy) {}
}
