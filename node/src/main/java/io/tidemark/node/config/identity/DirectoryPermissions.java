package io.tidemark.node.config.identity;

import io.tidemark.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes an existing data directory private: the log and the snapshots contain secrets. Never fails
 * a start, and never changes anything that the node did not create.
 */
final class DirectoryPermissions {

  private static final Logger LOG = LoggerFactory.getLogger(DirectoryPermissions.class);

  private DirectoryPermissions() {}

  /**
   * Tightens the node's files, and the directory itself unless it also holds other files.
   *
   * @return what other users can still access; a warning names it. A group does not count, because
   *     Kubernetes gives a pod its volume through one
   */
  static List<Path> tighten(Path root) {
    List<Path> own = Stream.of(NodeFile.values()).map(file -> file.in(root)).sorted().toList();
    own.forEach(PrivateFiles::tightenTree);
    if (isDedicated(root)) {
      PrivateFiles.tighten(root);
    }
    if (!PrivateFiles.isOpenToOthers(root)) {
      return List.of();
    }
    List<Path> open =
        Stream.concat(Stream.of(root), own.stream().filter(PrivateFiles::isOpenToOthers)).toList();
    LOG.warn(
        "other users have access to {}; the node left that unchanged, because it is not the owner"
            + " or keeps other files there. A data directory contains secrets: run 'chmod o-rwx {}'"
            + " as its owner, or give the node a subdirectory of its own",
        open,
        root);
    return open;
  }

  private static boolean isDedicated(Path root) {
    try (Stream<Path> entries = Files.list(root)) {
      return entries.allMatch(
          entry -> NodeFile.of(entry).isPresent() || entry.endsWith("lost+found"));
    } catch (IOException e) {
      return false;
    }
  }
}
