package io.tidemark.node.cluster.exchange;

import org.jspecify.annotations.Nullable;

/** Requests that the leader transfer leadership to another voter. */
public final class HandOver {

  private HandOver() {}

  /**
   * @param clusterId the sender's cluster
   * @param to the new leader; null for the voter that would lead best
   * @param timeoutMillis how long the transfer may take
   */
  public record Request(String clusterId, @Nullable String to, long timeoutMillis) {}

  /**
   * @param leader the new leader; null if the transfer failed
   * @param detail the reason for a failure; otherwise empty
   */
  public record Response(@Nullable String leader, String detail) {}

  /**
   * Tells a member why the leader of a term is giving way. The response is whether it took note.
   */
  public record Notice(String clusterId, long term, String cause) {}
}
