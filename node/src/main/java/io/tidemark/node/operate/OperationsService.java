package io.tidemark.node.operate;

import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.peer.DrainControl;
import io.tidemark.node.peer.LeadershipTransfer;
import io.tidemark.node.peer.MemberStatus;
import io.tidemark.node.peer.Peers;
import io.tidemark.node.peer.SnapshotResult;
import io.tidemark.node.service.ClusterOperations;
import io.tidemark.node.service.Upgrades;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles operators' requests to test a commit, transfer leadership, drain and take snapshots. */
public final class OperationsService implements ClusterOperations {

  private static final Logger LOG = LoggerFactory.getLogger(OperationsService.class);

  private static final long STATUS_MILLIS_MAX = 800;

  /** A large state may take longer. The request then times out, but the snapshot continues. */
  private static final long SNAPSHOT_MILLIS_MAX = 60_000;

  private final ClientCommands commands;
  private final ReplicatedLog log;
  private final Peers peers;
  private final LeaderTracker leaderTracker;
  private final LongSupplier nanos;
  private final long drainMillisMax;
  private final Upgrades upgrades;

  /**
   * @param drainMillisMax how long a member may take to drain
   */
  public OperationsService(
      ClientCommands commands,
      ReplicatedLog log,
      Peers peers,
      LeaderTracker leaderTracker,
      LongSupplier nanos,
      long drainMillisMax,
      Upgrades upgrades) {
    this.commands = commands;
    this.log = log;
    this.peers = peers;
    this.leaderTracker = leaderTracker;
    this.nanos = nanos;
    this.drainMillisMax = drainMillisMax;
    this.upgrades = upgrades;
  }

  @Override
  public Upgrades upgrades() {
    return upgrades;
  }

  @Override
  public Result<Commit> commit(RequestContext context) {
    long begun = nanos.getAsLong();
    return commands.proposeWithoutRetry(
        context,
        new IncarnationCommand.ReportClock(),
        (_, position) -> new Commit(position, log.leader(), nanos.getAsLong() - begun));
  }

  @Override
  public Result<Transfer> transferLeadership(RequestContext context, Optional<NodeName> to) {
    if (leaderTracker.isLost()) {
      return Result.failure(lost());
    }
    Optional<Problem> problem =
        to.flatMap(name -> checkMember(name, OperationsService::whyNotLeader));
    if (problem.isPresent()) {
      return Result.failure(problem.get());
    }
    NodeName from = log.leader();
    long left = leaderTracker.millisUntil(leaderTracker.deadlineNanos());
    return switch (peers.handOver(to, left).join()) {
      case LeadershipTransfer.Done(NodeName leader) -> {
        LOG.info("leadership was transferred from {} to {}, as requested", from, leader);
        yield Result.of(new Transfer(from, leader));
      }
      case LeadershipTransfer.Failed(String detail) ->
          Result.failure(
              Problem.unknown(
                  Problem.Code.NO_QUORUM, "leadership was not handed over: " + detail, true));
    };
  }

  @Override
  public Result<DrainChange> drain(
      RequestContext context, NodeName member, boolean drained, boolean force) {
    Optional<Problem> problem = checkMember(member, OperationsService::whyUnreachable);
    if (problem.isPresent()) {
      return Result.failure(problem.get());
    }
    DrainControl.DrainResult change;
    try {
      change = peers.drain(member, drained, force, drainMillisMax).join();
    } catch (CompletionException e) {
      return Result.failure(
          Problem.unknown(
              Problem.Code.MEMBER_UNFIT,
              "%s did not report the outcome: %s".formatted(member, e.getCause()),
              true));
    }
    return switch (change.verdict()) {
      case DONE -> {
        LOG.info("node {} was {}, as requested", member, drained ? "drained" : "resumed");
        yield Result.of(new DrainChange(member, drained, log.leader(), change.detail()));
      }
      case LAST_SERVING ->
          Result.failure(Problem.refused(Problem.Code.LAST_SERVING_MEMBER, change.detail()));
      case NOT_SERVING ->
          Result.failure(Problem.refused(Problem.Code.MEMBER_UNFIT, change.detail()));
    };
  }

  @Override
  public Result<Snapshot> takeSnapshot(RequestContext context, NodeName member) {
    Optional<Problem> problem = checkMember(member, OperationsService::whyUnreachable);
    if (problem.isPresent()) {
      return Result.failure(problem.get());
    }
    SnapshotResult take;
    try {
      take = peers.takeSnapshot(member, SNAPSHOT_MILLIS_MAX).join();
    } catch (CompletionException e) {
      return Result.failure(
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
          Result.of(
              new Snapshot(
                  member,
                  take.verdict() == SnapshotResult.Verdict.TAKEN,
                  new LogPosition(take.term(), take.index()),
                  take.sizeBytes(),
                  take.tookMillis()));
      case BUSY ->
          Result.failure(
              Problem.refused(
                  Problem.Code.SNAPSHOT_RUNNING, "%s: %s".formatted(member, take.detail())));
      case FAILED ->
          Result.failure(
              Problem.unavailable(
                  Problem.Code.SNAPSHOT_FAILED, "%s: %s".formatted(member, take.detail())));
      case NOT_SERVING -> Result.failure(Problem.refused(Problem.Code.MEMBER_UNFIT, take.detail()));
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
   * Checks that a member exists and is eligible for an operation; empty if it is.
   *
   * @param why returns why a member is not eligible, or an empty string
   */
  private Optional<Problem> checkMember(NodeName candidate, Function<MemberStatus, String> why) {
    peers.reconnect().join();
    for (MemberStatus member : peers.statuses(STATUS_MILLIS_MAX).join()) {
      if (member.name().equals(candidate)) {
        String reason = why.apply(member);
        return reason.isEmpty()
            ? Optional.empty()
            : Optional.of(
                Problem.refused(Problem.Code.MEMBER_UNFIT, "%s %s".formatted(candidate, reason)));
      }
    }
    return Optional.of(
        Problem.refused(
            Problem.Code.MEMBER_NOT_FOUND,
            "%s is not a member of this cluster, which has %s"
                .formatted(candidate, peers.members())));
  }

  private static Problem lost() {
    return Problem.unavailable(
        Problem.Code.NO_QUORUM, "no leader is known; a majority of the members must be reachable");
  }
}
