package io.tidemark.node.exchange;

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
   */
  public record Response(boolean reached, long appliedIndex) {}
}
