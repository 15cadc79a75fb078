package io.tidemark.node.recovery.restore;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKey;
import io.tidemark.files.DurableFiles;
import io.tidemark.files.PrivateFiles;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.NodeFile;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.config.identity.StartRefusedException.Kind;
import io.tidemark.replica.RestoredReplica;
import io.tidemark.replica.live.StoreFactory;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.SnapshotSummary;
import io.tidemark.store.LmdbStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates the data directory of one node of a restored cluster. */
public final class RestoredDirectory {

  private RestoredDirectory() {}

  /**
   * Writes the directory. The identity file is written last, so a node refuses to start on an
   * interrupted restore. A restore that fails leaves only an empty {@code replica} directory. It
   * can be repeated, but no node starts there and forms a new cluster, which would repeat IDs.
   *
   * @param backup may be encrypted
   * @param directory may be missing, or have files that are not a {@link NodeFile}
   * @param master encrypts the directory; null to leave it in clear
   * @return the new state, which is the same on every node
   * @throws StartRefusedException if the directory has a node's files, or is in use
   * @throws IOException if the disk fails
   */
  public static SnapshotSummary write(
      SnapshotSource backup,
      ClusterPlan plan,
      Path directory,
      NodeName node,
      @Nullable MasterKey master)
      throws StartRefusedException, IOException {
    requireUnused(directory);
    try (DataDirectory home = DataDirectory.openForRestore(directory)) {
      // Again under the lock, so that a failure deletes only what this call wrote.
      requireUnused(directory);
      try {
        // The directory itself stays open to others if it has their files.
        PrivateFiles.createDirectory(home.replica());
        SnapshotSummary state =
            RestoredReplica.write(
                backup,
                plan.backup().summary().checksum(),
                plan.restoration(),
                home.replica(),
                StoreFactory.hybrid(LmdbStore.mapBytesFor(plan.backup().cluster().rowsMax())),
                master);
        home.record(Identity.restored(plan.clusterId(), node, plan.peers()));
        return state;
      } catch (IOException | RuntimeException e) {
        discard(home.root(), e);
        throw e;
      }
    }
  }

  /** Refuses a directory that has a node's files. Those of others don't matter. */
  public static void requireUnused(Path directory) throws StartRefusedException, IOException {
    List<Path> found = new ArrayList<>(NodeFile.foundIn(directory));
    Path replica = NodeFile.REPLICA.in(directory);
    if (Files.isDirectory(replica, NOFOLLOW_LINKS) && DurableFiles.list(replica).isEmpty()) {
      found.remove(replica);
    }
    if (!found.isEmpty()) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "data directory %s has the files of a node or of an earlier restore: %s; stop any node that uses them, move them to a safe place, and repeat this command. Other files can stay"
              .formatted(
                  directory,
                  found.stream()
                      .map(file -> String.valueOf(file.getFileName()))
                      .collect(Collectors.joining(", "))));
    }
  }

  /** The identity goes first, so that no node starts on what a crash leaves of the rest. */
  private static void discard(Path directory, Exception failure) {
    Path identity = NodeFile.IDENTITY.in(directory);
    try {
      if (Files.deleteIfExists(identity)) {
        DurableFiles.fsyncDirectory(directory);
      }
      Files.deleteIfExists(Path.of(identity + ".tmp"));
      DurableFiles.deleteContents(NodeFile.REPLICA.in(directory));
    } catch (IOException | UncheckedIOException e) {
      failure.addSuppressed(e); // The next attempt names what is left.
    }
  }
}
