package io.tidemark.node.recovery.backup;

import io.tidemark.core.value.NodeName;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Manages one node's backups in a directory that may contain other files. It recognizes them by
 * file name and header, and touches nothing else.
 */
public final class BackupRetention {

  private static final String ANY_CLUSTER = "[0-9a-f-]{36}";

  private final Path directory;
  private final String clusterId;
  private final NodeName node;
  private final Pattern name;

  public BackupRetention(Path directory, String clusterId, NodeName node) {
    this.directory = directory;
    this.clusterId = clusterId;
    this.node = node;
    this.name = namePattern(Pattern.quote(clusterId), node);
  }

  private static Pattern namePattern(String clusterPattern, NodeName node) {
    return Pattern.compile(
        "tidemark-%s-%s-(\\d{1,18})\\.snapshot"
            .formatted(clusterPattern, Pattern.quote(node.value())));
  }

  /**
   * Returns the backup that a node of this name wrote last, in any cluster. Only the file's name
   * counts, because an encrypted or damaged backup also proves that the node has run.
   */
  public static Optional<Path> latestOfAnyCluster(Path directory, NodeName node)
      throws IOException {
    Pattern name = namePattern(ANY_CLUSTER, node);
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .filter(entry -> name.matcher(entry.getFileName().toString()).matches())
          .max(Comparator.comparingLong(entry -> entry.toFile().lastModified()));
    } catch (NoSuchFileException | NotDirectoryException e) {
      return Optional.empty();
    }
  }

  /** Returns the path for a backup at the given log index. */
  Path file(long index) {
    return directory.resolve("tidemark-%s-%s-%d.snapshot".formatted(clusterId, node, index));
  }

  /** Returns the temporary path for a backup whose log index is not known yet. */
  Path unfinished() {
    return directory.resolve(".tidemark-%s-%s.unfinished".formatted(clusterId, node));
  }

  /** Returns the newest backup. */
  Optional<Path> newest() throws IOException {
    List<Path> all = all();
    return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
  }

  /** Returns the newest backup, if it includes entries after this log index. */
  public Optional<Path> newerThan(long index) throws IOException {
    return newest().filter(file -> index(file) > index);
  }

  /** Deletes the oldest backups until at most {@code count} remain. */
  void keep(int count) throws IOException {
    List<Path> all = all();
    for (Path old : all.subList(0, Math.max(0, all.size() - count))) {
      Files.deleteIfExists(old);
    }
  }

  /** Returns this node's backups, oldest first. */
  private List<Path> all() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    List<Path> own = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.toList()) {
        if (name.matcher(entry.getFileName().toString()).matches()
            && Files.isRegularFile(entry)
            && isOfCluster(entry)) {
          own.add(entry);
        }
      }
    }
    own.sort(Comparator.comparingLong(this::index));
    return List.copyOf(own);
  }

  /** An encrypted backup is matched only by name, because its key may have been replaced since. */
  private boolean isOfCluster(Path file) throws IOException {
    return EncryptedBackup.isEncrypted(file)
        || SnapshotFile.claimedCluster(file).filter(clusterId::equals).isPresent();
  }

  private long index(Path file) {
    Matcher matcher = name.matcher(file.getFileName().toString());
    return matcher.matches() ? Long.parseLong(matcher.group(1)) : -1;
  }
}
