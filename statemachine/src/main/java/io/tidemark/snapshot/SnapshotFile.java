package io.tidemark.snapshot;

import io.tidemark.core.state.Store;
import io.tidemark.core.state.View;
import io.tidemark.encoding.Schema;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UTFDataFormatException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Reads and writes the replicated state as one file. The same state always produces the same bytes.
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
    Path absolute = file.toAbsolutePath();
    Path temporary = absolute.resolveSibling(absolute.getFileName() + ".tmp");
    try {
      SnapshotSummary summary = SnapshotOutput.write(view, temporary, sealing, schema);
      Files.move(temporary, absolute, StandardCopyOption.ATOMIC_MOVE);
      syncDirectoryOf(absolute);
      return summary;
    } catch (IOException e) {
      throw new UncheckedIOException("snapshot %s can't be written".formatted(absolute), e);
    }
  }

  /**
   * Reads and verifies the whole file.
   *
   * @throws BrokenSnapshotException if it is invalid
   * @throws UncheckedIOException if the disk fails
   */
  public static SnapshotSummary verify(Path file) {
    return inspect(file).summary();
  }

  /**
   * Reads and verifies the whole file, and returns its metadata.
   *
   * @throws BrokenSnapshotException if it is invalid
   * @throws UncheckedIOException if the disk fails
   */
  public static SnapshotContent inspect(Path file) {
    return inspect(SnapshotSource.of(file));
  }

  /** Like {@link #inspect(Path)}, for a source that may be encrypted. */
  public static SnapshotContent inspect(SnapshotSource source) {
    return read(source, Section::put, Schema.CURRENT);
  }

  /**
   * Returns the cluster id in the file's header, without reading or verifying the rest.
   *
   * @return empty if the file does not start like a snapshot of a known version
   */
  public static Optional<String> claimedCluster(Path file) throws IOException {
    try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
      return SnapshotHeader.skipMagic(in) && in.readInt() == SnapshotHeader.VERSION
          ? Optional.of(SnapshotHeader.readAfterVersion(in).clusterId())
          : Optional.empty();
    } catch (EOFException | UTFDataFormatException e) {
      return Optional.empty();
    }
  }

  /**
   * Fills an empty store from the file, in transactions of bounded size. The cluster record is
   * written last.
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
      SnapshotContent content = read(source, load, schema);
      load.finish(content.cluster());
      return content.summary();
    }
  }

  private static SnapshotContent read(
      SnapshotSource source, SnapshotInput.Rows rows, Schema schema) {
    Path file = source.file();
    try {
      SnapshotInput.requireIntact(source);
      return SnapshotInput.read(source, rows, schema);
    } catch (NoSuchFileException e) {
      throw BrokenSnapshotException.of(file, "is missing", e);
    } catch (IOException e) {
      throw new UncheckedIOException("snapshot %s can't be read".formatted(file), e);
    }
  }

  private static void syncDirectoryOf(Path file) throws IOException {
    Path directory = file.getParent();
    if (directory == null) {
      throw new IllegalArgumentException(file + " has no directory");
    }
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
