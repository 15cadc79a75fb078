package io.tidemark.replica.disk;

import io.tidemark.files.DurableFiles;
import io.tidemark.snapshot.Manifest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Manages the files of the snapshots' checkpoints; see {@link Manifest}.
 *
 * <ol>
 *   <li>A file is complete and fsynced before it gets its name, and is never modified.
 *   <li>A file is only deleted if no snapshot and no {@linkplain #retain retained} manifest refers
 *       to it.
 * </ol>
 *
 * <p>Thread-safe, except that one thread at a time may add a checkpoint or delete files.
 */
public final class CheckpointStorage {

  private final Path directory;

  /** The SST files of the previous checkpoint by name, which need not be read again. */
  private volatile Map<String, Manifest.Entry> known = Map.of();

  /** The number of users of each retained manifest. Guarded by this. */
  private final Map<String, Integer> retained = new HashMap<>();

  public CheckpointStorage(Path directory) {
    this.directory = directory;
  }

  public Path directory() {
    return directory;
  }

  /** Moves the files of a new checkpoint here durably, and deletes its directory. */
  public Manifest add(Path checkpoint) throws IOException {
    create();
    List<Manifest.Entry> files = new ArrayList<>();
    for (Path file : DurableFiles.list(checkpoint)) {
      Manifest.Entry entry = known.get(String.valueOf(file.getFileName()));
      if (entry == null || !isStoredAs(file, entry)) {
        entry = Manifest.Entry.of(file);
        DurableFiles.fsync(file);
        Files.move(file, directory.resolve(entry.storedName()), StandardCopyOption.ATOMIC_MOVE);
      }
      files.add(entry);
    }
    Manifest manifest = new Manifest(files);
    // This also fsyncs the directory.
    DurableFiles.replace(
        directory.resolve(Manifest.storedName(manifest.id())),
        manifest.text().getBytes(StandardCharsets.US_ASCII));
    DurableFiles.deleteTree(checkpoint);
    remember(manifest);
    return manifest;
  }

  /**
   * Gives a verified and fsynced file of a retained manifest its name. The lock ensures that no
   * deletion is still running that began before a downloaded manifest could be read.
   */
  public synchronized void addDownloaded(Path file, String storedName) throws IOException {
    DurableFiles.move(file, directory.resolve(storedName));
  }

  /** Creates the directory durably, unless it exists. */
  public void create() throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
      DurableFiles.fsyncParent(directory);
    }
  }

  /** Names are reused by the next live store, so only the same inode proves the same content. */
  private boolean isStoredAs(Path file, Manifest.Entry entry) throws IOException {
    Path stored = directory.resolve(entry.storedName());
    return Files.exists(stored) && Files.isSameFile(file, stored);
  }

  /**
   * Prepares a directory in which a live store can open a checkpoint.
   *
   * @throws io.tidemark.snapshot.BrokenSnapshotException if a file is missing or differs
   */
  public void link(String manifestId, Path target) throws IOException {
    Manifest manifest = Manifest.read(directory, manifestId);
    manifest.linkInto(directory, target);
    remember(manifest);
  }

  private void remember(Manifest manifest) {
    known =
        manifest.files().stream()
            .filter(Manifest.Entry::isTable)
            .collect(Collectors.toMap(Manifest.Entry::name, entry -> entry));
  }

  /** Keeps a manifest and its files, present or future, until a matching {@link #release}. */
  public synchronized void retain(String manifestId) {
    retained.merge(manifestId, 1, Integer::sum);
  }

  public synchronized void release(String manifestId) {
    retained.computeIfPresent(manifestId, (_, users) -> users == 1 ? null : users - 1);
  }

  /**
   * Deletes the files that belong neither to these manifests nor to retained ones. A name counts up
   * to its first dot, so that partial downloads are kept too.
   */
  synchronized void deleteAllExcept(Set<String> manifestIds) throws IOException {
    Set<String> needed = new HashSet<>(manifestIds);
    needed.addAll(retained.keySet());
    for (String id : List.copyOf(needed)) {
      // A retained manifest may not have been downloaded yet.
      if (manifestIds.contains(id) || Files.exists(directory.resolve(Manifest.storedName(id)))) {
        Manifest.read(directory, id).files().forEach(file -> needed.add(file.checksum()));
      }
    }
    for (Path file : DurableFiles.list(directory)) {
      if (!needed.contains(String.valueOf(file.getFileName()).replaceFirst("\\..*", ""))) {
        Files.deleteIfExists(file);
      }
    }
  }
}
