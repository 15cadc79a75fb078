package io.tidemark.node.cluster.start;

import io.tidemark.node.cluster.formation.FormationDisk;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.replica.ratis.RaftSettings;
import java.io.IOException;
import java.util.Optional;

/** Adapts a data directory to the storage interface of cluster formation. */
record DirectoryDisk(DataDirectory directory) implements FormationDisk {

  @Override
  public Optional<Identity> identity() {
    return directory.identity();
  }

  @Override
  public void record(Identity identity) throws IOException {
    directory.record(identity);
  }

  @Override
  public void formatRaft(String clusterId) throws IOException {
    new RaftStorageFiles(directory.raft(), directory.replica(), clusterId)
        .format(RaftSettings.of(directory.raft()).toProperties());
  }
}
