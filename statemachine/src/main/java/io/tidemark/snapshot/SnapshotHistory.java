package io.tidemark.snapshot;

import io.tidemark.core.state.TableId;
import io.tidemark.store.CheckpointReader;
import io.tidemark.store.HistoryTotals;
import io.tidemark.store.StoreFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** The history of a snapshot, read from the checkpoint that the snapshot names. Not thread-safe. */
final class SnapshotHistory implements AutoCloseable {

  private final Path snapshot;
  private final Path work;
  private final CheckpointReader reader;

  private SnapshotHistory(Path snapshot, Path work, CheckpointReader reader) {
    this.snapshot = snapshot;
    this.work = work;
    this.reader = reader;
  }

  /**
   * Opens the checkpoint. It only reads the checkpoint's directory, which may be on a failing or
   * read-only disk.
   *
   * @throws BrokenSnapshotException if it is missing, corrupt or at another log index
   */
  static SnapshotHistory open(SnapshotSource source, String manifestId, long index)
      throws IOException {
    Path snapshot = source.file();
    Path checkpoints = find(snapshot, manifestId);
    Path work = Files.createTempDirectory(source.workDirectory(), "tidemark-checkpoint");
    boolean opened = false;
    try {
      Path links = Files.createDirectory(work.resolve("links"));
      Manifest manifest = Manifest.read(checkpoints, manifestId);
      manifest.requireFiles(checkpoints);
      for (Manifest.Entry file : manifest.files()) {
        Files.createSymbolicLink(
            links.resolve(file.name()), checkpoints.resolve(file.storedName()));
      }
      CheckpointReader reader = CheckpointReader.open(links);
      if (reader.totals().index() != index) {
        reader.close();
        throw BrokenSnapshotException.of(
            snapshot,
            "is at log index %d, but its checkpoint at %d"
                .formatted(index, reader.totals().index()));
      }
      opened = true;
      return new SnapshotHistory(snapshot, work, reader);
    } catch (BrokenSnapshotException e) {
      throw BrokenSnapshotException.of(
          snapshot, "has a checkpoint with a file that " + e.found(), e);
    } catch (StoreFailedException e) {
      throw unreadable(snapshot, e);
    } finally {
      if (!opened) {
        delete(work);
      }
    }
  }

  /** Looks beside the file, and then where a node keeps its checkpoints. */
  private static Path find(Path snapshot, String manifestId) {
    Path beside = snapshot.toAbsolutePath().resolveSibling(Manifest.DIRECTORY);
    Path inDataDirectory =
        snapshot.toAbsolutePath().resolveSibling("..").resolve(Manifest.DIRECTORY);
    return Stream.of(beside, inDataDirectory)
        .filter(checkpoints -> Files.exists(checkpoints.resolve(Manifest.storedName(manifestId))))
        .findFirst()
        .orElseThrow(
            () ->
                BrokenSnapshotException.of(
                    snapshot,
                    "is incomplete without its checkpoint, which holds the documents: copy the node's directory replica/%s to %s"
                        .formatted(Manifest.DIRECTORY, beside)));
  }

  /** Returns the totals of the history's tables. */
  HistoryTotals totals() {
    return reader.totals();
  }

  /** Passes on the history rows of a table, and returns their number. */
  long read(Section<?, ?> section, SnapshotInput.Rows rows) {
    TableId<?, ?> table = section.encoding().id();
    try {
      reader.forEach(table, (key, record) -> rows.add(section, key, record));
    } catch (StoreFailedException e) {
      throw e.isCorruptHistory() ? unreadable(snapshot, e) : e;
    }
    return totals().of(table).rows();
  }

  private static BrokenSnapshotException unreadable(Path snapshot, StoreFailedException e) {
    return BrokenSnapshotException.of(
        snapshot, "has a checkpoint that can't be read: " + e.getMessage(), e);
  }

  @Override
  public void close() throws IOException {
    reader.close();
    delete(work);
  }

  private static void delete(Path work) throws IOException {
    try (Stream<Path> files = Files.walk(work)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
