package io.tidemark.node.random;

import io.tidemark.node.access.DiskProof;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.LoadControl;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;

/** What all runs of a test share: a directory, and what is too slow to create for each. */
record Machine(Path directory, JobThread scans, DiskProof proof, Coverage coverage)
    implements AutoCloseable {
  static Machine in(Path directory) throws IOException {
    return new Machine(
        directory,
        new LoadControl(NodeLimits.DEFAULT, () -> 0).scans(),
        DiskProof.in(directory, new SecureRandom()),
        new Coverage());
  }

  @Override
  public void close() {
    scans.close();
  }
}
