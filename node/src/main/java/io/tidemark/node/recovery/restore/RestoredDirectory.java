package io.tidemark.node.recovery.restore;

import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKey;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.config.identity.StartRefusedException.Kind;
import io.tidemark.replica.RestoredReplica;
import io.tidemark.replica.live.StoreFactory;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.SnapshotSummary;
import io.tidemark.store.LmdbStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Creates the data directory of one node of a restored cluster. */
public final class RestoredDirectory {

  private RestoredDirectory() {}

  /**
   * Writes the directory. The identity file is written last, so a node refuses to start on an
   * interrupted restore.
   *
   * @param backup may be encrypted
   * @param directory must be missing or empty
   * @param master encrypts the directory; null to leave it in clear
   * @return the new state, which is the same on every node
   * @throws StartRefusedException if the directory is not empty, or is in use
   * @throws IOException if the disk fails
   */
  public static SnapshotSummary write(
      SnapshotSource backup,
      ClusterPlan plan,
      Path directory,
      NodeName node,
      @Nullable MasterKey master)
      throws StartRefusedException, IOException {
    requireEmpty(directory);
    try (DataDirectory home = DataDirectory.open(directory, node)) {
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
    }
  }

  /** Refuses a directory that a node has used. */
  public static void requireEmpty(Path directory) throws StartRefusedException, IOException {
    if (Files.exists(directory) && !DataDirectory.isUnused(directory)) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "data directory %s is not empty; a restore makes a new one: move this one away"
              .formatted(directory));
    }
  }
}
