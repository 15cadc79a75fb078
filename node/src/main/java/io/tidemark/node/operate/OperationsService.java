package io.tidemark.node.operate;

import io.tidemark.clock.Ticker;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.DrainControl;
import io.tidemark.node.cluster.peer.LeadershipTransfer;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.cluster.peer.SnapshotResult;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.recovery.backup.BackupService;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles operators' requests to test a commit, transfer leadership, drain and take snapshots. */
public final class OperationsService {

  private static final Logger LOG = LoggerFactory.getLogger(OperationsService.class);

  private static final long STATUS_MILLIS_MAX = 800;

  /** A large state may take longer. The request then times out, but the snapshot continues. */
  private static final long SNAPSHOT_MILLIS_MAX = 60_000;

  private final ClientCommands commands;
  private final ReplicatedLog log;
  private final Peers peers;
  private final LeaderTracker leaderTracker;
  private final Ticker ticker;
  private final long drainMillisMax;

  /**
   * @param drainMillisMax how long a member may take to drain
   */
  public OperationsService(
      ClientCommands commands,
      ReplicatedLog log,
      Peers peers,
      LeaderTracker leaderTracker,
      Ticker ticker,
      long drainMillisMax) {
    this.commands = commands;
    this.log = log;
    this.peers = peers;
    this.leaderTracker = leaderTracker;
    this.ticker = ticker;
    this.drainMillisMax = drainMillisMax;
  }

  /** Commits a no-op entry to verify that a quorum is available. */
  public Commit commit(RequestContext context) {
    long begun = ticker.nanos();
    var committed =
        commands.proposeWithoutRetry(context, new IncarnationCommand.ReportClock(), Outcome.class);
    return new Commit(committed.position(), log.leader(), ticker.nanos() - begun);
  }

  /**
   * Transfers leadership to another voter.
   *
   * @param to empty for the voter that would lead best
   */
  public Transfer transferLeadership(Optional<NodeName> to) {
    if (leaderTracker.isLost()) {
      throw ProblemException.unavailable(
          Problem.Code.NO_QUORUM,
          "no leader is known; a majority of the members must be reachable");
    }
    to.ifPresent(name -> requireMember(name, OperationsService::whyNotLeader));
    NodeName from = log.leader();
    long left = leaderTracker.millisUntil(leaderTracker.deadlineNanos());
    return switch (peers.handOver(to, left).join()) {
      case LeadershipTransfer.Done(NodeName leader) -> {
        LOG.info("leadership was transferred from {} to {}, as requested", from, leader);
        yield new Transfer(from, leader);
      }
      case LeadershipTransfer.Failed(String detail) ->
          throw ProblemException.unknown(
              Problem.Code.NO_QUORUM, "leadership was not handed over: " + detail, true);
    };
  }

  /**
   * Drains or undrains a member. A drained member issues no IDs and leads only if it must, but it
   * still votes. A restart clears the drain state. The call is idempotent.
   *
   * @param drained true to drain, false to undrain
   * @param force whether to drain even if no other member is serving
   */
  public DrainChange drain(NodeName member, boolean drained, boolean force) {
    requireMember(member, OperationsService::whyUnreachable);
    DrainControl.DrainResult change;
    try {
      change = peers.drain(member, drained, force, drainMillisMax).join();
    } catch (CompletionException e) {
      throw ProblemException.unknown(
          Problem.Code.MEMBER_UNFIT,
          "%s did not report the outcome: %s".formatted(member, e.getCause()),
          true);
    }
    return switch (change.verdict()) {
      case DONE -> {
        LOG.info("node {} was {}, as requested", member, drained ? "drained" : "resumed");
        yield new DrainChange(member, drained, log.leader(), change.detail());
      }
      case LAST_SERVING ->
          throw ProblemException.refused(Problem.Code.LAST_SERVING_MEMBER, change.detail());
      case NOT_SERVING ->
          throw ProblemException.refused(Problem.Code.MEMBER_UNFIT, change.detail());
    };
  }

  /**
   * Makes a member write a snapshot now, as it also does periodically, so that its log can be
   * truncated. For backups, see {@link BackupService}. Can block for up to a minute.
   */
  public Snapshot takeSnapshot(NodeName member) {
    requireMember(member, OperationsService::whyUnreachable);
    SnapshotResult take;
    try {
      take = peers.takeSnapshot(member, SNAPSHOT_MILLIS_MAX).join();
    } catch (CompletionException e) {
      throw new ProblemException(
          e.getCause() instanceof TimeoutException
              ? Problem.unknown(
                  Problem.Code.SNAPSHOT_RUNNING,
                  "%s is still writing its snapshot after %d ms"
                      .formatted(member, SNAPSHOT_MILLIS_MAX),
                  true)
              : Problem.unknown(
                  Problem.Code.MEMBER_UNFIT,
                  "%s did not report the outcome: %s".formatted(member, e.getCause()),
                  true));
    }
    return switch (take.verdict()) {
      case TAKEN, UNCHANGED ->
          new Snapshot(
              member,
              take.verdict() == SnapshotResult.Verdict.TAKEN,
              new LogPosition(take.term(), take.index()),
              take.sizeBytes(),
              take.tookMillis());
      case BUSY ->
          throw ProblemException.refused(
              Problem.Code.SNAPSHOT_RUNNING, "%s: %s".formatted(member, take.detail()));
      case FAILED ->
          throw ProblemException.unavailable(
              Problem.Code.SNAPSHOT_FAILED, "%s: %s".formatted(member, take.detail()));
      case NOT_SERVING -> throw ProblemException.refused(Problem.Code.MEMBER_UNFIT, take.detail());
    };
  }

  private static String whyUnreachable(MemberStatus member) {
    return member.state() == MemberStatus.State.UP ? "" : "does not respond";
  }

  private static String whyNotLeader(MemberStatus member) {
    if (member.role() != MemberStatus.Role.VOTER) {
      return "is a listener, and only a voter can lead";
    }
    if (member.state() != MemberStatus.State.UP) {
      return "does not respond, so it can't lead now";
    }
    return member.isDraining() ? "is draining, and would pass leadership on" : "";
  }

  /**
   * Requires that a member exists and is eligible for an operation.
   *
   * @param why returns why a member is not eligible, or an empty string
   */
  private void requireMember(NodeName candidate, Function<MemberStatus, String> why) {
    peers.reconnect().join();
    for (MemberStatus member : peers.statuses(STATUS_MILLIS_MAX).join()) {
      if (member.name().equals(candidate)) {
        String reason = why.apply(member);
        if (reason.isEmpty()) {
          return;
        }
        throw ProblemException.refused(
            Problem.Code.MEMBER_UNFIT, "%s %s".formatted(candidate, reason));
      }
    }
    throw ProblemException.refused(
        Problem.Code.MEMBER_NOT_FOUND,
        "%s is not a member of this cluster, which has %s".formatted(candidate, peers.members()));
  }

  /**
   * A member's newest snapshot.
   *
   * @param taken whether this call wrote it; false if nothing was applied since the last snapshot
   * @param end the last entry that it includes
   * @param tookMillis the time from the request until the file was durable
   */
  public record Snapshot(
      NodeName member, boolean taken, LogPosition end, long sizeBytes, long tookMillis) {}

  /**
   * A member that was drained or undrained.
   *
   * @param leader the current leader; null if this node knows none
   * @param detail what went wrong; empty if nothing did
   */
  public record DrainChange(
      NodeName member, boolean drained, @Nullable NodeName leader, String detail) {}

  /**
   * A committed entry.
   *
   * @param leader the current leader; null if this node knows none
   * @param nanos the time from the proposal to its result
   */
  public record Commit(LogPosition position, @Nullable NodeName leader, long nanos) {}

  /**
   * A completed leadership transfer.
   *
   * @param from the previous leader; null if this node knew none
   */
  public record Transfer(@Nullable NodeName from, NodeName leader) {}
}
