package io.tidemark.replica.disk;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.files.DurableFiles;
import io.tidemark.snapshot.Manifest;
import io.tidemark.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The keys that a replica's files are encrypted with, read from the files themselves. A key of
 * {@link Optional#empty} stands for clear data.
 *
 * @param log the keys in each log segment
 * @param snapshots the keys of the snapshots and their checkpoints
 * @param leftovers the files that belong to no snapshot, and whose key is therefore unknown
 */
public record DataKeyInventory(
    Map<LogSegment, Set<Optional<WrappedKey>>> log,
    Set<Optional<WrappedKey>> snapshots,
    List<Path> leftovers) {
  /** Nothing has been read. */
  public static final DataKeyInventory EMPTY = new DataKeyInventory(Map.of(), Set.of(), List.of());

  /**
   * Reads the files.
   *
   * @param closed caches the keys of closed log segments, also if the call fails
   * @throws IOException also if files were renamed meanwhile, so that some may have been missed
   */
  public static DataKeyInventory read(
      ReplicaDirectory directory, RaftFiles raft, Map<LogSegment, Set<Optional<WrappedKey>>> closed)
      throws IOException {
    List<LogSegment> segments = raft.segments();
    closed.keySet().retainAll(Set.copyOf(segments));
    List<Path> files = SnapshotStorage.snapshotsIn(directory.snapshots());
    Map<LogSegment, Set<Optional<WrappedKey>>> inLog = new LinkedHashMap<>();
    for (LogSegment segment : segments) {
      Set<Optional<WrappedKey>> keys =
          closed.containsKey(segment) ? closed.get(segment) : keysIn(segment);
      inLog.put(segment, keys);
      if (!segment.isOpen()) {
        closed.put(segment, keys);
      }
    }
    Set<Optional<WrappedKey>> inSnapshots = new HashSet<>();
    for (Path file : files) {
      inSnapshots.add(SnapshotFile.claimedKey(file));
    }
    List<Path> unknown = leftovers(directory, files);
    if (!segments.equals(raft.segments())
        || !files.equals(SnapshotStorage.snapshotsIn(directory.snapshots()))) {
      throw new IOException("the files changed while they were read");
    }
    return new DataKeyInventory(inLog, inSnapshots, unknown);
  }

  /** Returns the keys of all files. */
  public Set<Optional<WrappedKey>> keys() {
    Set<Optional<WrappedKey>> all = new HashSet<>(snapshots);
    log.values().forEach(all::addAll);
    return all;
  }

  /** Returns the last log segment with an entry that is not encrypted with this key. */
  public Optional<LogSegment> lastSegmentWithout(WrappedKey key) {
    return log.keySet().stream()
        .filter(segment -> !Set.of(Optional.of(key)).containsAll(log.get(segment)))
        .reduce((_, later) -> later);
  }

  private static Set<Optional<WrappedKey>> keysIn(LogSegment segment) throws IOException {
    Set<Optional<WrappedKey>> keys = new HashSet<>();
    segment.forEach(entry -> {
      if (entry.hasStateMachineLogEntry()) {
        keys.add(Optional.ofNullable(LogSegment.keyOf(entry)));
      }
    });
    return keys;
  }

  private static List<Path> leftovers(ReplicaDirectory directory, List<Path> snapshots)
      throws IOException {
    Set<Path> used = new HashSet<>();
    for (Path snapshot : snapshots) {
      String id = SnapshotFile.claimedManifest(snapshot).orElse(null);
      if (id != null) {
        used.add(directory.checkpoints().resolve(Manifest.storedName(id)));
        Manifest.read(directory.checkpoints(), id)
            .files()
            .forEach(file -> used.add(directory.checkpoints().resolve(file.storedName())));
      }
    }
    List<Path> found = new ArrayList<>();
    for (Path child : DurableFiles.list(directory.root())) {
      if (Files.isDirectory(child)
          && !child.equals(directory.snapshots())
          && !child.equals(directory.live())) {
        try (Stream<Path> files = Files.walk(child)) {
          files
              .filter(file -> Files.isRegularFile(file) && !used.contains(file))
              .forEach(found::add);
        } catch (UncheckedIOException e) {
          throw e.getCause();
        }
      }
    }
    return found;
  }
}
