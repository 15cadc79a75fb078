package io.tidemark.snapshot;

import io.tidemark.core.state.TableId;
import io.tidemark.crypto.DataKey;
import io.tidemark.encoding.Schema;
import io.tidemark.files.DurableFiles;
import io.tidemark.store.CheckpointReader;
import io.tidemark.store.HistoryTotals;
import io.tidemark.store.StoreFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The history of a snapshot, read from the checkpoint that the snapshot names. Not thread-safe. */
final class SnapshotHistory implements AutoCloseable {

  private final SnapshotSource source;
  private final Path checkpoints;
  private final Manifest manifest;
  private final Path work;
  private final CheckpointReader reader;

  private SnapshotHistory(
      SnapshotSource source, Path checkpoints, Manifest manifest, Path work, @Nullable DataKey key)
      throws IOException {
    this.source = source;
    this.checkpoints = checkpoints;
    this.manifest = manifest;
    this.work = work;
    Path links = Files.createDirectory(work.resolve("links"));
    for (Manifest.Entry file : manifest.files()) {
      Files.createSymbolicLink(links.resolve(file.name()), checkpoints.resolve(file.storedName()));
    }
    try {
      this.reader = CheckpointReader.open(links, key);
    } catch (StoreFailedException e) {
      if (e.isCorruptHistory()) {
        throw corrupt(e);
      }
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Opens the checkpoint. It only reads the checkpoint's directory, which may be on a failing or
   * read-only disk.
   *
   * @throws BrokenSnapshotException if it is missing, corrupt or at another log index
   */
  static SnapshotHistory open(
      SnapshotSource source, String manifestId, long index, @Nullable DataKey key)
      throws IOException {
    Path snapshot = source.file();
    Path checkpoints = find(snapshot, manifestId);
    Manifest manifest;
    try {
      manifest = Manifest.read(checkpoints, manifestId);
      manifest.requireFiles(checkpoints);
    } catch (BrokenSnapshotException e) {
      throw e.asProblemOf(snapshot);
    }
    Path work = createWorkDirectory(source.workDirectory());
    boolean opened = false;
    try {
      SnapshotHistory history = new SnapshotHistory(source, checkpoints, manifest, work, key);
      long found = history.totals().index();
      if (found != index) {
        history.reader.close();
        throw BrokenSnapshotException.of(
            snapshot, "is at log index %d, but its checkpoint at %d".formatted(index, found));
      }
      opened = true;
      return history;
    } finally {
      if (!opened) {
        DurableFiles.deleteTree(work);
      }
    }
  }

  private static Path createWorkDirectory(Path parent) throws IOException {
    try {
      return Files.createTempDirectory(parent, "tidemark-checkpoint");
    } catch (IOException e) {
      throw new IOException(
          "reading its checkpoint needs the writable directory %s: %s".formatted(parent, e), e);
    }
  }

  /** Looks beside the file, and then where a node keeps its checkpoints. */
  private static Path find(Path snapshot, String manifestId) {
    Path beside = snapshot.toAbsolutePath().resolveSibling(Manifest.DIRECTORY);
    Path inDataDirectory =
        snapshot.toAbsolutePath().resolveSibling("..").resolve(Manifest.DIRECTORY);
    // The normalized path also works while an installation has moved the snapshot's directory.
    return Stream.of(beside, inDataDirectory.normalize(), inDataDirectory)
        .filter(checkpoints -> Files.exists(checkpoints.resolve(Manifest.storedName(manifestId))))
        .findFirst()
        .orElseThrow(() ->
            BrokenSnapshotException.of(
                snapshot,
                "is incomplete without its checkpoint, which holds the documents: copy the node's directory replica/%s to %s"
                    .formatted(Manifest.DIRECTORY, beside)));
  }

  /** Returns the totals of the history's tables. */
  HistoryTotals totals() {
    return reader.totals();
  }

  /** Returns the size that the history's rows have in a logical snapshot. */
  long sizeBytes(Schema schema) {
    return schema.tables().stream()
        .map(table -> totals().of(table.id()))
        .mapToLong(table -> table.rows() * RowOutput.FRAME_BYTES + table.bytes())
        .sum();
  }

  /** Returns the most disk space that reading the tables in order needs, one after another. */
  long sortBytes(Schema schema) {
    return schema.tables().stream()
        .mapToLong(table -> reader.sortBytes(table.id()))
        .max()
        .orElse(0);
  }

  /** Passes on the history rows of a table, and returns their number. */
  long read(Section<?, ?> section, SnapshotInput.Rows rows, boolean sorted) throws IOException {
    TableId<?, ?> table = section.encoding().id();
    Progress progress = source.progress();
    BiConsumer<byte[], byte[]> visitor =
        (key, record) -> {
          rows.add(section, key, record);
          progress.advance((long) RowOutput.FRAME_BYTES + key.length + record.length);
        };
    try {
      if (sorted) {
        reader.forEachInOrder(table, work, rows::sorting, visitor);
      } else {
        reader.forEach(table, visitor);
      }
    } catch (StoreFailedException e) {
      if (e.isCorruptHistory()) {
        throw corrupt(e);
      }
      throw new IOException(e.getMessage(), e);
    }
    return totals().of(table).rows();
  }

  /** Names the stored file, because RocksDB only knows the temporary link to it. */
  private BrokenSnapshotException corrupt(StoreFailedException e) {
    Throwable cause = e.getCause();
    String detail =
        cause == null ? "its rows don't match their totals" : String.valueOf(cause.getMessage());
    String damage =
        manifest.files().stream()
            .filter(file -> file.isTable() && detail.contains("/" + file.name()))
            .findFirst()
            .map(file -> checkpoints.resolve(file.storedName()) + " is corrupt")
            .orElse(detail);
    return BrokenSnapshotException.withDamagedCheckpoint(source.file(), damage, e);
  }

  @Override
  public void close() throws IOException {
    reader.close();
    DurableFiles.deleteTree(work);
  }
}
