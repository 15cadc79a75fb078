package io.tidemark.node.cluster.exchange;

import java.util.List;

/** Waits until the receiver has applied a log index. */
public final class Applied {

  private Applied() {}

  /**
   * @param clusterId the sender's cluster
   * @param index a committed log index
   * @param timeoutMillis how long to wait
   */
  public record Request(String clusterId, long index, long timeoutMillis) {}

  /**
   * @param reached whether the index was applied in time
   * @param appliedIndex the receiver's applied index; -1 if Raft is not running
   * @param issuers the incarnations of the receiver's issuers that have applied it too
   */
  public record Response(boolean reached, long appliedIndex, List<Long> issuers) {
    public Response {
      issuers = List.copyOf(issuers);
    }

    public Response(boolean reached, long appliedIndex) {
      this(reached, appliedIndex, List.of());
    }
  }
}
