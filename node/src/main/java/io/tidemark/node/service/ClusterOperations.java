package io.tidemark.node.service;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Administrative operations on the cluster. Every method can block until the request deadline, so
 * call it from a virtual thread.
 */
public interface ClusterOperations {

  /** Returns the operations that show and finish an upgrade. */
  Upgrades upgrades();

  /** Commits a no-op entry to verify that a quorum is available. */
  Result<Commit> commit(RequestContext context);

  /**
   * Transfers leadership to another voter.
   *
   * @param to empty for the voter with the most complete log
   */
  Result<Transfer> transferLeadership(RequestContext context, Optional<NodeName> to);

  /**
   * Drains or undrains a member. A drained member issues no IDs and does not lead, but it still
   * votes. A restart clears the drain state. The call is idempotent.
   *
   * @param drained true to drain, false to undrain
   * @param force whether to drain even if no other member is serving
   */
  Result<DrainChange> drain(
      RequestContext context, NodeName member, boolean drained, boolean force);

  /**
   * Makes a member write a snapshot now, as it also does periodically, so that its log can be
   * truncated. For backups, see {@link Backups}. Can block for up to a minute.
   */
  Result<Snapshot> takeSnapshot(RequestContext context, NodeName member);

  /**
   * A member's newest snapshot.
   *
   * @param taken whether this call wrote it; false if nothing was applied since the last snapshot
   * @param end the last entry that it includes
   * @param tookMillis the time from the request until the file was durable
   */
  record Snapshot(
      NodeName member, boolean taken, LogPosition end, long sizeBytes, long tookMillis) {}

  /**
   * A member that was drained or undrained.
   *
   * @param leader the current leader; null if this node knows none
   * @param detail what went wrong; empty if nothing did
   */
  record DrainChange(NodeName member, boolean drained, @Nullable NodeName leader, String detail) {}

  /**
   * A committed entry.
   *
   * @param leader the current leader; null if this node knows none
   * @param nanos the time from the proposal to its result
   */
  record Commit(LogPosition position, @Nullable NodeName leader, long nanos) {}

  /**
   * A completed leadership transfer.
   *
   * @param from the previous leader; null if this node knew none
   */
  record Transfer(@Nullable NodeName from, NodeName leader) {}
}
