package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The types of file in a node's data directory. */
enum DataFiles {
  LOG("raft/[^/]+/current/log_(inprogress_\\d+|\\d+-\\d+)"),
  RAFT_META("raft/[^/]+/current/raft-meta"),
  CONFIGURATION("raft/[^/]+/current/raft-meta.conf"),
  SNAPSHOT("replica/snapshots/snapshot\\.\\d+_\\d+"),
  IDENTITY("identity"),
  STORE("replica/live/.*data\\.mdb"),
  LIVE_SST("replica/live/.*\\.sst"),
  /** The files of all checkpoints, including partial downloads. */
  CHECKPOINT("replica/checkpoints/.*");

  private static final Pattern LOG_START = Pattern.compile("log_(?:inprogress_)?(\\d+)");
  private static final Pattern SNAPSHOT_INDEX = Pattern.compile("snapshot\\.\\d+_(\\d+)");

  private final Pattern path;

  DataFiles(String path) {
    this.path = Pattern.compile(path);
  }

  /** The files of this type that a node has. */
  List<Path> of(Node node) {
    List<Path> found = new ArrayList<>();
    try {
      Files.walkFileTree(
          node.dataDir(),
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              if (attributes.isRegularFile()
                  && path.matcher(node.dataDir().relativize(file).toString()).matches()) {
                found.add(file);
              }
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
              if (e instanceof NoSuchFileException) {
                return FileVisitResult.CONTINUE; // A running node deletes files all the time.
              }
              throw e;
            }
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found.stream().sorted().toList();
  }

  /** Snapshots, the oldest first. */
  static List<Path> snapshots(Node node) {
    return SNAPSHOT.of(node).stream()
        .sorted(Comparator.comparingLong(file -> number(file, SNAPSHOT_INDEX)))
        .toList();
  }

  /** Returns the index of a node's newest snapshot, or -1 if it has none. */
  static long snapshotIndex(Node node) {
    return SNAPSHOT.of(node).stream()
        .mapToLong(file -> number(file, SNAPSHOT_INDEX))
        .max()
        .orElse(-1);
  }

  /** Returns the directory of the log segments of a node that has run. */
  static Path logDirectory(Node node) {
    return RAFT_META.of(node).getFirst().resolveSibling(".").normalize();
  }

  /** Returns the first index in a node's log, or the maximum value if it has no log. */
  static long logStart(Node node) {
    return LOG.of(node).stream()
        .mapToLong(file -> number(file, LOG_START))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private static long number(Path file, Pattern pattern) {
    Matcher matcher = pattern.matcher(file.getFileName().toString());
    return matcher.lookingAt() ? Long.parseLong(matcher.group(1)) : -1;
  }
}
