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

  private static final String CHECKPOINT_REMEDY =
      "all snapshots of this node may share the file, so remove the node from the cluster and let"
          + " it rejoin with an empty data directory";

  private final String file;
  private final String found;

  private BrokenSnapshotException(Path file, String found, String remedy, Throwable cause) {
    super(message(file, found, remedy), cause);
    this.file = file.toString();
    this.found = found;
  }

  private BrokenSnapshotException(Path file, String found, String remedy) {
    super(message(file, found, remedy));
    this.file = file.toString();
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
    return new BrokenSnapshotException(file, found, CHECKPOINT_REMEDY);
  }

  /** Returns the same problem of a checkpoint's file as one of the snapshot that needs it. */
  BrokenSnapshotException asProblemOf(Path snapshot) {
    return withDamagedCheckpoint(snapshot, file + " " + found, this);
  }

  static BrokenSnapshotException withDamagedCheckpoint(
      Path snapshot, String damage, Throwable cause) {
    return new BrokenSnapshotException(
        snapshot, "has a damaged checkpoint: " + damage, CHECKPOINT_REMEDY, cause);
  }

  static BrokenSnapshotException ofLaterVersion(Path file, String found) {
    return new BrokenSnapshotException(file, found, "upgrade this node");
  }

  private static String message(Path file, String found, String remedy) {
    return "snapshot %s %s; %s".formatted(file, found, remedy);
  }
}
