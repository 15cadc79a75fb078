package io.tidemark.node.service;

import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.snapshot.SnapshotSummary;
import java.io.InputStream;

/** Creates backups of the whole replicated state. */
public interface Backups {

  /**
   * Creates a backup that contains everything acknowledged before the call. Blocks while the state
   * is copied, so call it from a virtual thread.
   */
  Result<Backup> backup(RequestContext context);

  /**
   * A finished backup, in the snapshot file format.
   *
   * @param content the whole file. Closing the stream frees its disk space, and is idempotent
   */
  record Backup(SnapshotSummary summary, InputStream content) {

    /** Returns a file name made of the cluster id and the log index. */
    public String name() {
      return "tidemark-%s-%d.snapshot".formatted(summary.clusterId(), summary.applied().index());
    }
  }
}
