package io.tidemark.snapshot;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.encoding.Schema;
import io.tidemark.files.DurableFiles;
import io.tidemark.snapshot.SnapshotInput.Extent;
import io.tidemark.store.HybridStore;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UTFDataFormatException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes snapshot files. A logical one has all rows, and the same state always produces
 * the same bytes. The other kind names a checkpoint, which holds the history.
 *
 * <ol>
 *   <li>A file with its final name is complete: it was fsynced before the rename, and its directory
 *       afterwards.
 *   <li>No content is used before the checksum has been verified.
 *   <li>A partially loaded store has no cluster record, so it can't be used.
 * </ol>
 */
public final class SnapshotFile {

  private SnapshotFile() {}

  /**
   * Writes the view's state durably, replacing any existing file.
   *
   * @throws UncheckedIOException on a disk error; no partial file is left under this name
   */
  public static SnapshotSummary write(View view, Path file) {
    return write(view, file, Sealing.NONE);
  }

  /**
   * Writes the state like {@link #write(View, Path)}, passing the bytes through {@code sealing}.
   */
  public static SnapshotSummary write(View view, Path file, Sealing sealing) {
    return write(view, file, sealing, Schema.CURRENT);
  }

  static SnapshotSummary write(View view, Path file, Sealing sealing, Schema schema) {
    return writeDurably(out -> SnapshotOutput.write(view, null, null, out, schema), file, sealing);
  }

  /** Writes a backup like {@link #write(View, Path, Sealing)}. */
  public static SnapshotSummary write(LogicalBackup backup, Path file, Sealing sealing) {
    return writeDurably(backup::writeTo, file, sealing);
  }

  private static SnapshotSummary writeDurably(
      SnapshotOutput.Content content, Path file, Sealing sealing) {
    Path absolute = file.toAbsolutePath();
    Path temporary = absolute.resolveSibling(absolute.getFileName() + ".tmp");
    try {
      SnapshotSummary summary = SnapshotOutput.write(content, temporary, sealing);
      Files.move(temporary, absolute, StandardCopyOption.ATOMIC_MOVE);
      DurableFiles.fsyncParent(absolute);
      return summary;
    } catch (IOException e) {
      throw new UncheckedIOException(
          "snapshot %s can't be written: %s".formatted(absolute, e.getMessage()), e);
    }
  }

  /**
   * Writes a snapshot whose history is in a checkpoint, like {@link #write(View, Path)}.
   *
   * @param view the rows that are not history
   * @param key the key of the checkpoint, which then encrypts the file too; null for none
   */
  public static SnapshotSummary writeWithCheckpoint(
      View view, Manifest manifest, @Nullable DataKey key, Path file) {
    return writeDurably(
        out -> SnapshotOutput.write(view, manifest.id(), key, out, Schema.CURRENT),
        file,
        Sealing.NONE);
  }

  /**
   * Reads and verifies the whole file, but not its checkpoint.
   *
   * @throws BrokenSnapshotException if it is invalid
   * @throws UncheckedIOException if the disk fails
   */
  public static SnapshotSummary verify(Path file) {
    return verify(SnapshotSource.of(file));
  }

  /** Like {@link #verify(Path)}, for a snapshot that may be encrypted. */
  public static SnapshotSummary verify(SnapshotSource source) {
    return read(source, Extent.FILE_ONLY, Section::put, Schema.CURRENT).summary();
  }

  /** Like {@link #verify(Path)}, but only verifies the checksum of an encrypted snapshot. */
  public static void verifyWithoutKey(Path file) throws IOException {
    if (Files.exists(file) && claimedKey(file).isPresent()) {
      SnapshotInput.requireIntact(SnapshotSource.of(file));
    } else {
      verify(file);
    }
  }

  /**
   * Reads and verifies the whole file and its checkpoint, and returns the metadata.
   *
   * @throws BrokenSnapshotException if it is invalid
   * @throws UncheckedIOException if the disk fails
   */
  public static SnapshotContent inspect(Path file) {
    return inspect(SnapshotSource.of(file));
  }

  /** Like {@link #inspect(Path)}, for a source that may be encrypted. */
  public static SnapshotContent inspect(SnapshotSource source) {
    return read(source, Extent.WITH_HISTORY, Section::put, Schema.CURRENT);
  }

  /**
   * Like {@link #inspect(SnapshotSource)}, and collects the rows of some small tables.
   *
   * @param rows receives an action per row that stores it; use them only after this has returned
   */
  public static SnapshotContent inspect(
      SnapshotSource source, Set<TableId<?, ?>> tables, List<Consumer<Tables>> rows) {
    return read(
        source,
        Extent.WITH_HISTORY,
        (section, key, record) -> {
          Consumer<Tables> row = section.put(key, record);
          if (tables.contains(section.encoding().id())) {
            rows.add(row);
          }
        },
        Schema.CURRENT);
  }

  /**
   * Returns the cluster id in the file's header, without reading or verifying the rest.
   *
   * @return empty if the file does not start like a snapshot of a known version
   */
  public static Optional<String> claimedCluster(Path file) throws IOException {
    return header(file).map(SnapshotHeader::clusterId);
  }

  /**
   * Returns the id of the manifest that the file's header names, without verifying the file.
   *
   * @return empty for a logical snapshot, or if the file does not start like a snapshot
   */
  public static Optional<String> claimedManifest(Path file) throws IOException {
    return header(file).map(SnapshotHeader::manifest);
  }

  /** Returns the key in the header of an encrypted snapshot, without verifying the file. */
  public static Optional<WrappedKey> claimedKey(Path file) throws IOException {
    return header(file).map(SnapshotHeader::encryption).map(SnapshotHeader.Encryption::key);
  }

  /**
   * Unwraps the key of a snapshot; returns null if it is not encrypted.
   *
   * @throws MissingKeyException if the file is intact, and the source lacks its master key
   */
  public static @Nullable DataKey keyOf(SnapshotSource source) throws IOException {
    if (claimedKey(source.file()).isEmpty()) {
      return null;
    }
    SnapshotInput.requireIntact(source);
    return SnapshotInput.keyOf(source, SnapshotInput.header(source));
  }

  private static Optional<SnapshotHeader> header(Path file) throws IOException {
    try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
      int version = SnapshotHeader.skipMagic(in) ? in.readInt() : 0;
      return version >= SnapshotHeader.LOGICAL && version <= SnapshotHeader.VERSION
          ? Optional.of(SnapshotHeader.readAfterVersion(in, version))
          : Optional.empty();
    } catch (EOFException | UTFDataFormatException e) {
      return Optional.empty();
    }
  }

  /**
   * Fills an empty store from the file and its checkpoint, in transactions of bounded size. The
   * cluster record is written last.
   *
   * @throws IllegalArgumentException if the store is not empty
   * @throws BrokenSnapshotException if the file is invalid; if that is only detected during
   *     loading, the store has rows but no cluster record
   * @throws UncheckedIOException if the disk fails
   */
  public static SnapshotSummary load(Path file, Store emptyStore) {
    return load(SnapshotSource.of(file), emptyStore);
  }

  /** Like {@link #load(Path, Store)}, for a source that may be encrypted. */
  public static SnapshotSummary load(SnapshotSource source, Store emptyStore) {
    return load(source, emptyStore, Schema.CURRENT);
  }

  static SnapshotSummary load(SnapshotSource source, Store emptyStore, Schema schema) {
    try (SnapshotLoad load = new SnapshotLoad(emptyStore, schema)) {
      load.requireEmpty();
      SnapshotContent content = read(source, Extent.WITH_HISTORY, load, schema);
      load.finish(content.cluster());
      return content.summary();
    }
  }

  /**
   * Like {@link #load(Path, Store)}, for a store that was opened on the snapshot's checkpoint.
   *
   * @throws BrokenSnapshotException also if the checkpoint is at another log index than the file
   */
  public static SnapshotSummary loadOntoCheckpoint(SnapshotSource source, HybridStore store) {
    long checkpointIndex = store.historyTotals().index();
    try (SnapshotLoad load = new SnapshotLoad(store, Schema.CURRENT)) {
      SnapshotContent content = read(source, Extent.FILE_ONLY, load, Schema.CURRENT);
      long index = content.cluster().applied().index();
      if (checkpointIndex != index) {
        throw BrokenSnapshotException.of(
            source.file(),
            "is at log index %d, but its checkpoint at %d".formatted(index, checkpointIndex));
      }
      load.finish(content.cluster());
      return content.summary();
    }
  }

  private static SnapshotContent read(
      SnapshotSource source, Extent extent, SnapshotInput.Rows rows, Schema schema) {
    Path file = source.file();
    try {
      SnapshotInput.requireIntact(source);
      return SnapshotInput.read(source, extent, rows, schema);
    } catch (NoSuchFileException e) {
      throw BrokenSnapshotException.of(file, "is missing", e);
    } catch (IOException e) {
      throw new UncheckedIOException("snapshot %s can't be read: %s".formatted(file, e), e);
    }
  }
}
