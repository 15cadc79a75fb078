package io.tidemark.node.cluster.exchange;

/**
 * Requests a read index: the log index that a node must have applied to serve a linearizable read.
 * Only used with members of 1.4.0; others ask on the {@link CounterStream}.
 */
public final class ReadIndex {

  private ReadIndex() {}

  /**
   * Sent to the leader.
   *
   * @param clusterId the sender's cluster
   * @param timeoutMillis how long the sender waits for the response
   */
  public record Request(String clusterId, long timeoutMillis) {}

  /**
   * @param index the confirmed log index; -1 if the responder could not confirm its leadership
   * @param term the responder's term after it confirmed the index; 0 if it reports none
   */
  public record Response(long index, long term) {

    /** Creates a response without a term. */
    public Response(long index) {
      this(index, 0);
    }
  }
}
