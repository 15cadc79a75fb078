package io.tidemark.node.cluster.peer;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * Requests to other members that don't go through the replicated log. Thread-safe; never blocks.
 */
public interface Peers {

  /**
   * Requests the status of every member, including this node.
   *
   * @return completes within the timeout; a member that did not respond is {@link
   *     MemberStatus.State#DOWN}
   */
  CompletableFuture<List<MemberStatus>> statuses(long timeoutMillis);

  /**
   * Requests the wall clock of every other voter. If this node votes it is listed too, with 0, so
   * that the keys are the voters.
   *
   * @return Unix times in milliseconds; each fails if its voter does not respond within the timeout
   */
  Map<NodeName, CompletableFuture<Long>> voterClocks(long timeoutMillis);

  /**
   * Returns the other voters' clocks from Raft's recent messages, if a majority agrees with this
   * node's.
   */
  Optional<ReceivedClocks> heartbeatClocks();

  /**
   * Waits until members and issuers have applied a log index, and so have dropped the holdings that
   * it invalidates.
   *
   * @return completes within the timeout with those of {@link #nodes} that have applied it
   */
  CompletableFuture<List<NodeName>> applied(LogPosition position, long timeoutMillis);

  /**
   * Requests that the current leader transfer leadership to another voter.
   *
   * @param to empty for the voter that would lead best
   * @return completes within the timeout
   */
  CompletableFuture<LeadershipTransfer> handOver(Optional<NodeName> to, long timeoutMillis);

  /**
   * Drains or resumes a member, which may be this node.
   *
   * @param drained true to drain, false to resume
   * @param force drain even if no other member is serving
   * @return completes within the timeout; fails if the member did not respond
   */
  CompletableFuture<DrainControl.DrainResult> drain(
      NodeName member, boolean drained, boolean force, long timeoutMillis);

  /**
   * Makes a member, which may be this node, take a snapshot.
   *
   * @return completes within the timeout; fails if the member did not respond
   */
  CompletableFuture<SnapshotResult> takeSnapshot(NodeName member, long timeoutMillis);

  /**
   * Requests from the leader the node that it is currently adding.
   *
   * @return completes normally within the timeout; empty if there is none or the leader did not
   *     respond
   */
  CompletableFuture<Optional<PendingMember>> pending(long timeoutMillis);

  /**
   * Requests the encryption state of every member, including this node and one that is being added.
   *
   * @param reload whether each should read its master keys again first
   * @return completes normally; a report is empty if its member did not respond within the timeout,
   *     or runs a release without encryption
   */
  CompletableFuture<SortedMap<NodeName, Optional<EncryptionKeyReport>>> keyReports(
      boolean reload, long timeoutMillis);

  /** Returns the names of all members that this node knows, including itself. */
  List<NodeName> members();

  /** Returns the names of all nodes that may issue IDs: the members, and then the issuers. */
  default List<NodeName> nodes() {
    return members();
  }

  /** Returns the counters of the members that respond in time, and then of their issuers. */
  CompletableFuture<List<NodeTraffic>> traffic(long timeoutMillis);

  /**
   * Waits briefly for new connections to the members that could not be reached last time, so that
   * the next request finds those that have come back. Never fails.
   */
  CompletableFuture<Void> reconnect();
}
