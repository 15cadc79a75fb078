package io.tidemark.node.random;

import io.tidemark.node.access.DiskProof;
import io.tidemark.node.log.ScanThread;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;

/** What all runs of a test share: a directory, and what is too slow to create for each. */
record Machine(Path directory, ScanThread scans, DiskProof proof, Coverage coverage)
    implements AutoCloseable {
  static Machine in(Path directory) throws IOException {
    return new Machine(
        directory, new ScanThread(), DiskProof.in(directory, new SecureRandom()), new Coverage());
  }

  @Override
  public void close() {
    scans.close();
  }
}
