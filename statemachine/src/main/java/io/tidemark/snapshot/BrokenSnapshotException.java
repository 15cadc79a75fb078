package io.tidemark.snapshot;

import java.nio.file.Path;

/**
 * Thrown when a snapshot file is missing, truncated, corrupt, in another format, or from a later
 * version. A node must not start from it, and must not start without it either.
 */
public final class BrokenSnapshotException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private static final String REMEDY =
      "put an intact copy in its place, or wipe this node's data directory and add it as a new"
          + " member; never start without it";

  private final String found;

  private BrokenSnapshotException(Path file, String found, String remedy, Throwable cause) {
    super(message(file, found, remedy), cause);
    this.found = found;
  }

  private BrokenSnapshotException(Path file, String found, String remedy) {
    super(message(file, found, remedy));
    this.found = found;
  }

  /** Returns what is wrong with the file, phrased to follow its name. */
  public String found() {
    return found;
  }

  /**
   * Creates the exception for an invalid file.
   *
   * @param found what is wrong with the file, phrased to follow its name
   */
  public static BrokenSnapshotException of(Path file, String found) {
    return new BrokenSnapshotException(file, found, REMEDY);
  }

  static BrokenSnapshotException of(Path file, String found, Throwable cause) {
    return new BrokenSnapshotException(file, found, REMEDY, cause);
  }

  /** Creates the exception for an invalid file of a snapshot's checkpoint. */
  static BrokenSnapshotException inCheckpoint(Path file, String found) {
    return new BrokenSnapshotException(
        file,
        found,
        "all snapshots of this node may share the file, so remove the node from the cluster and let"
            + " it rejoin with an empty data directory");
  }

  static BrokenSnapshotException ofLaterVersion(Path file, String found) {
    return new BrokenSnapshotException(file, found, "upgrade this node");
  }

  private static String message(Path file, String found, String remedy) {
    return "snapshot %s %s; %s".formatted(file, found, remedy);
  }
}
