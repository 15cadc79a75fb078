package io.tidemark.replica.disk;

import io.tidemark.snapshot.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The paths of a replica's files, other than Ratis' own directory. They must be on one file system,
 * because files are renamed between them.
 *
 * @param root absolute
 */
public record ReplicaDirectory(Path root) {

  public ReplicaDirectory {
    root = root.toAbsolutePath().normalize();
  }

  /**
   * Returns the directory of finished snapshots. Ratis moves it away when it installs a snapshot.
   */
  public Path snapshots() {
    return root.resolve("snapshots");
  }

  /** Returns the directory of the checkpoint files that snapshots share. */
  public Path checkpoints() {
    return root.resolve(Manifest.DIRECTORY);
  }

  /** Returns the directory in which Ratis collects the chunks of a snapshot from the leader. */
  Path incoming() {
    return root.resolve("incoming");
  }

  /** Returns the directory that holds a new snapshot until it is verified. */
  public Path outgoing() {
    return root.resolve("outgoing");
  }

  /** Returns the directory of the live stores, a cache that is discarded at every startup. */
  public Path live() {
    return root.resolve("live");
  }

  public Path durabilityMarker() {
    return root.resolve("witness");
  }

  /** Returns the file that exists once another cluster has taken over the archive. */
  public Path conflictMarker() {
    return root.resolve("fenced");
  }

  /** Returns the file that lists failed and skipped entries. */
  Path skips() {
    return root.resolve("skips");
  }

  public void create() throws IOException {
    Files.createDirectories(root);
  }
}
