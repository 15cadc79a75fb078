package io.tidemark.replica.transfer;

import java.io.IOException;

/** Port: reads the files of the leader's checkpoint. */
@FunctionalInterface
public interface CheckpointSource {
  /**
   * Reads a part of a file. Blocks for a bounded time.
   *
   * @param name the stored name of the manifest or of one of its files
   * @return at most {@code length} bytes; none at the end of the file
   */
  byte[] read(String manifestId, String name, long offset, int length) throws IOException;
}
