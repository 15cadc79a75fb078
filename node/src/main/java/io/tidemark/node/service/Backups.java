package io.tidemark.node.service;

import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.io.InputStream;

/** Creates backups of the whole replicated state. */
public interface Backups {

  /**
   * Creates a backup that contains everything acknowledged before the call. Blocks while a snapshot
   * is taken, so call it from a virtual thread.
   *
   * @param plaintext whether an encrypted cluster omits the encryption under its master key
   */
  Result<Backup> backup(RequestContext context, boolean plaintext);

  /**
   * A backup in the logical snapshot format, possibly encrypted, which is produced while it is
   * read.
   *
   * @param index the last log index that it includes
   * @param content the whole file. Reading fails if the backup is aborted. Closing the stream
   *     releases the snapshot, does not block, and is idempotent
   */
  record Backup(String clusterId, long index, long sizeBytes, InputStream content) {

    /** Returns a file name made of the cluster id and the log index. */
    public String name() {
      return "tidemark-%s-%d.snapshot".formatted(clusterId, index);
    }
  }
}
