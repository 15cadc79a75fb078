package io.tidemark.node.cluster.member;

import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.ChangeMembers;
import io.tidemark.node.cluster.exchange.Dismiss;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.Inquiry;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.peer.MemberChange.Result;
import io.tidemark.node.cluster.peer.MemberChange.Verdict;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.MembershipChanger;
import io.tidemark.node.cluster.peer.PendingMember;
import io.tidemark.node.cluster.read.CatchUp;
import io.tidemark.node.cluster.read.ReadIndexes;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.support.failure.Causes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the cluster's membership. Thread-safe; never blocks.
 *
 * <ol>
 *   <li>Only one change runs at a time. A request for the running change waits for it; a request
 *       for a different change is refused.
 *   <li>Every change is based on a configuration that a majority has just confirmed. Raft refuses
 *       the change if that configuration is no longer current.
 *   <li>A change is refused if fewer than a majority of the resulting voters respond.
 * </ol>
 */
final class MemberChanges implements MembershipChanger {

  private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);

  /** The timeout for confirming leadership, and for transferring it. */
  private static final long STEP_MILLIS_MAX = 2_000;

  private static final long DISMISS_MILLIS_MAX = 1_000;

  private final Division division;
  private final ExchangeClient client;
  private final ReadIndexes indexes;
  private final CatchUp catchUp;
  private final Leadership leadership;
  private final Supplier<Membership> members;
  private final ChangePlan planning;
  private @Nullable Running running;
  private volatile @Nullable Staged staged;

  private record Running(MemberChange change, CompletableFuture<Result> result) {}

  /** A change for which Raft is still bringing the new node up to date. */
  private record Staged(MemberChange change, ChangePlan.Joining newcomer) {}

  /**
   * @param members the membership as applied on this node
   */
  MemberChanges(
      Division division,
      ExchangeClient client,
      ReadIndexes indexes,
      CatchUp catchUp,
      Leadership leadership,
      Supplier<Membership> members,
      ChangePlan planning) {
    this.division = division;
    this.client = client;
    this.indexes = indexes;
    this.catchUp = catchUp;
    this.leadership = leadership;
    this.members = members;
    this.planning = planning;
  }

  /** Sends the change to the current leader. Completes normally within the timeout. */
  @Override
  public CompletableFuture<Result> change(MemberChange change, long timeoutMillis) {
    @Nullable NodeName leader = division.leader();
    if (leader == null) {
      return rejected(Verdict.NO_LEADER, "no leader is known");
    }
    if (leader.equals(division.self())) {
      return changeHere(change, timeoutMillis);
    }
    @Nullable HostPort address = division.voters().get(leader);
    if (address == null) {
      return rejected(
          Verdict.NO_LEADER, "the address of leader %s is not known yet".formatted(leader));
    }
    return client
        .call(
            leader, address, PeerRpc.CHANGE_MEMBERS, request(change, timeoutMillis), timeoutMillis)
        .thenApply(
            response -> new Result(response.verdict(), response.membersIndex(), response.detail()))
        .exceptionally(thrown ->
            Result.notDone(
                Verdict.UNKNOWN,
                "leader %s did not respond: %s".formatted(leader, Causes.message(thrown))));
  }

  private ChangeMembers.Request request(MemberChange change, long timeoutMillis) {
    HostPort address = change.address();
    NodeName by = change.by();
    return new ChangeMembers.Request(
        division.clusterId(),
        change.action(),
        change.node().value(),
        address == null ? null : address.toString(),
        by == null ? null : by.value(),
        change.expectedIndex(),
        timeoutMillis);
  }

  /** Runs the change on this node, if it is the leader. Completes normally within the timeout. */
  CompletableFuture<Result> changeHere(MemberChange change, long timeoutMillis) {
    if (!division.isLeaderReady()) {
      return rejected(Verdict.NO_LEADER, "node %s is not the leader".formatted(division.self()));
    }
    CompletableFuture<Result> result;
    synchronized (this) {
      Running now = running;
      if (now != null && !now.result().isDone()) {
        if (!now.change().isSameAs(change)) {
          return rejected(
              Verdict.CONFLICT,
              "another change is in progress: %s; wait until it completes"
                  .formatted(now.change().text()));
        }
        result = now.result();
      } else {
        result = new CompletableFuture<>();
        running = new Running(change, result);
        Thread.ofVirtual()
            .name("tidemark-member-change")
            .start(() -> result.complete(runAndLog(change)));
      }
    }
    return result
        .copy()
        .completeOnTimeout(
            Result.notDone(Verdict.RUNNING, "%s is in progress".formatted(change.text())),
            timeoutMillis,
            TimeUnit.MILLISECONDS);
  }

  /**
   * Returns the node that this leader is adding, while that node is catching up.
   *
   * @param timeoutMillis how long to wait for the node to report its progress
   */
  CompletableFuture<Optional<PendingMember>> pending(long timeoutMillis) {
    Staged now = staged;
    if (now == null) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    MemberChange change = now.change();
    ChangePlan.Joining newcomer = now.newcomer();
    return client
        .call(
            newcomer.node(),
            newcomer.address(),
            PeerRpc.STATUS,
            new Inquiry.Request(division.clusterId()),
            timeoutMillis)
        .thenApply(response ->
            response.appliedIndex() < 0
                ? -1
                : Math.max(0, division.commitIndex() - response.appliedIndex()))
        .exceptionally(silent -> -1L)
        .thenApply(lag ->
            Optional.of(
                new PendingMember(
                    newcomer.node(),
                    change.action() == MemberChange.Action.ADD_LISTENER
                        ? MemberStatus.Role.LISTENER
                        : MemberStatus.Role.VOTER,
                    newcomer.address().toString(),
                    change.action() == MemberChange.Action.REPLACE ? change.node() : null,
                    lag)));
  }

  /** Runs on its own thread and may block. */
  private Result runAndLog(MemberChange change) {
    try {
      Result result = run(change);
      if (result.verdict() == Verdict.DONE) {
        LOG.info("{} is complete", change.text());
      } else if (result.verdict() == Verdict.NOT_YET) {
        LOG.debug("{} can't be done yet: {}", change.text(), result.detail());
      } else {
        LOG.info("{} was not done: {}", change.text(), result.detail());
      }
      return result;
    } catch (RuntimeException e) {
      LOG.warn("{} failed", change.text(), e);
      return Result.notDone(Verdict.UNKNOWN, "it failed: " + e.getMessage());
    }
  }

  private Result run(MemberChange change) {
    long confirmed = indexes.confirm(Map.of()).join();
    if (confirmed == ReadIndexes.UNCONFIRMED || !catchUp.await(confirmed, STEP_MILLIS_MAX).join()) {
      return Result.notDone(
          Verdict.NO_LEADER,
          "no majority confirms that node %s is the leader".formatted(division.self()));
    }
    Membership before = members.get();
    return switch (planning.plan(change, before)) {
      case ChangePlan.Done() -> new Result(Verdict.DONE, before.index(), "");
      case ChangePlan.Refused(Verdict verdict, String detail) ->
          new Result(verdict, before.index(), detail);
      case ChangePlan.LeaveFirst() -> leaveFirst(change);
      case ChangePlan.Change planned -> set(change, planned);
      case ChangePlan.Replacement(var addition, var removal) -> {
        Result added = set(change, addition);
        if (added.verdict() != Verdict.DONE) {
          yield added;
        }
        yield change.node().equals(division.self()) ? leaveFirst(change) : set(change, removal);
      }
    };
  }

  /** Transfers leadership first, because a removed leader would halt before it could respond. */
  private Result leaveFirst(MemberChange change) {
    var response = leadership.handOverHere(null, Leadership.Cause.REMOVED, STEP_MILLIS_MAX).join();
    return Result.notDone(
        Verdict.NO_LEADER,
        response.leader() == null
            ? "%s is the leader, and leadership could not be handed over: %s"
                .formatted(change.node(), response.detail())
            : "%s was the leader; %s is the leader now"
                .formatted(change.node(), response.leader()));
  }

  /**
   * Has no timeout of its own, because a new node may take hours to catch up. Raft ends the change
   * if the node is silent or stalls, or if this node loses its leadership.
   */
  private Result set(MemberChange change, ChangePlan.Change planned) {
    ChangePlan.Joining newcomer = planned.joins();
    staged = newcomer == null ? null : new Staged(change, newcomer);
    Result result;
    try {
      result =
          division
              .setConfiguration(planned)
              .thenApply(this::toResult)
              .exceptionally(thrown -> refused(thrown))
              .join();
    } finally {
      staged = null;
    }
    if (result.verdict() == Verdict.DONE) {
      boolean applied = catchUp.await(result.membersIndex(), STEP_MILLIS_MAX).join();
      result = new Result(Verdict.DONE, applied ? members.get().index() : -1, "");
    }
    HostPort left = planned.leaves();
    if (result.verdict() == Verdict.DONE && left != null) {
      var _ =
          client
              .call(
                  change.node(),
                  left,
                  PeerRpc.DISMISS,
                  new Dismiss.Request(
                      division.clusterId(), change.node().value(), division.configurationIndex()),
                  DISMISS_MILLIS_MAX)
              .exceptionally(thrown -> new Dismiss.Response(false))
              .join();
    }
    return result;
  }

  private Result toResult(RaftClientReply reply) {
    if (reply.isSuccess()) {
      return new Result(Verdict.DONE, division.configurationIndex(), "");
    }
    Exception refusal = reply.getException();
    return refusal == null ? Result.notDone(Verdict.UNKNOWN, "Raft refused it") : refused(refusal);
  }

  private Result refused(Throwable thrown) {
    Throwable cause = thrown;
    while (cause.getCause() != null && !(cause instanceof SetConfigurationException)) {
      cause = cause.getCause();
    }
    return switch (cause) {
      case ReconfigurationInProgressException e ->
          Result.notDone(
              Verdict.CONFLICT, "another change is in progress; wait until it completes");
      case ReconfigurationTimeoutException e ->
          Result.notDone(
              Verdict.NOT_YET,
              "the new node was silent for %d s, or its download made no progress; see its log"
                  .formatted(RaftServers.STAGING_MILLIS_MAX / 1000));
      case SetConfigurationException e ->
          Result.notDone(
              Verdict.CONFLICT,
              "the membership has changed in the meantime; check the members and retry");
      default ->
          Result.notDone(
              Verdict.UNKNOWN,
              "the leader may have changed in the meantime (%s); check the members"
                  .formatted(cause.getMessage()));
    };
  }

  private static CompletableFuture<Result> rejected(Verdict verdict, String detail) {
    return CompletableFuture.completedFuture(Result.notDone(verdict, detail));
  }
}
