package io.tidemark.node.config.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Every file and directory that a node keeps at the top of its data directory. Anything else there,
 * such as {@code lost+found}, belongs to others: it may be unreadable, and is never opened, changed
 * or deleted.
 */
public enum NodeFile {
  IDENTITY("identity"),
  LOCK("lock"),
  RAFT("raft"),
  REPLICA("replica"),
  PEER_PROGRESS("sightings"),
  DISK_HISTORY("disk-history"),
  ADDRESSES("addresses"),
  OTHER_CLUSTER("other-cluster"),
  LAST_STOP("last-stop"),
  /** Exists while data is being set aside. The next open completes that. */
  SETTING_ASIDE("removing"),
  SET_ASIDE("removed"),
  ACCESS_PROOF("access.proof"),
  BACKUP_WORK("backup"),
  ARCHIVE_WORK("archive-work"),
  ARCHIVE_REPLAY("archive-replay");

  /** A file has this suffix while its replacement is written. */
  private static final String TEMPORARY = ".tmp";

  private final String fileName;

  NodeFile(String fileName) {
    this.fileName = fileName;
  }

  /** Returns the path in a data directory, or in the subdirectory with data that was set aside. */
  public Path in(Path directory) {
    return directory.resolve(fileName);
  }

  /** Returns what an entry of a data directory is, or empty if it belongs to others. */
  static Optional<NodeFile> of(Path entry) {
    return Arrays.stream(values())
        .filter(file -> entry.endsWith(file.fileName) || entry.endsWith(file.fileName + TEMPORARY))
        .findFirst();
  }

  /**
   * Returns the node's entries of a directory, sorted by name; none if it does not exist. The lock
   * doesn't count, because a refused start leaves it too.
   */
  public static List<Path> foundIn(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .filter(entry -> of(entry).filter(file -> file != LOCK).isPresent())
          .sorted()
          .toList();
    }
  }
}
