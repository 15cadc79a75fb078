package io.tidemark.node.issuer;

import io.tidemark.clock.Ticker;
import io.tidemark.core.command.Entry;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.encoding.RecordEncoding;
import io.tidemark.node.cluster.exchange.IssuerPoll;
import io.tidemark.node.cluster.exchange.IssuerPropose;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.exchange.Propose;
import io.tidemark.node.cluster.process.MinimumLevel;
import io.tidemark.node.cluster.read.Rounds;
import io.tidemark.node.cluster.watch.LeaderWatch;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.log.Submission;
import io.tidemark.node.support.failure.Causes;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The replicated log as an issuer sees it, through a voter.
 *
 * <ol>
 *   <li>An entry is sent once, to one voter.
 *   <li>A read point is a poll. It is reached only after its changes are applied.
 *   <li>One poll runs at a time, so the state never goes back, whichever voters respond.
 * </ol>
 */
public final class RemoteLog implements ReplicatedLog {
  private static final long POLL_MILLIS_MAX = 1_500;
  private static final long FAILURE_PAUSE_MILLIS = 100;

  /** A response with all tenants can have several megabytes. */
  private static final long ACCESS_POLL_MILLIS_MAX = 5_000;

  /** The voter gives up earlier than the issuer, so that its reason arrives. */
  private static final long VOTER_MILLIS_MAX = 1_200;

  private final KnownVoters voters;
  private final CachedState state;
  private final String processNonce;
  private final FaultHandler faults;
  private final LongFunction<CompletableFuture<ReadPoint>> reads;
  private final LeaderWatch leaders;
  private volatile @Nullable NodeName leader;
  private volatile IncarnationNumber incarnation = IncarnationNumber.NONE;
  private volatile Runnable renewal = () -> {};

  /**
   * @param processNonce the random secret of this process
   */
  public RemoteLog(
      KnownVoters voters,
      CachedState state,
      String processNonce,
      FaultHandler faults,
      Ticker ticker) {
    this.voters = voters;
    this.state = state;
    this.processNonce = processNonce;
    this.faults = faults;
    this.reads = Rounds.ofReads(this::round, 1, ticker);
    this.leaders = new LeaderWatch(() -> leader, ticker);
  }

  /**
   * Allows polls.
   *
   * @param renew starts renewing the lease; must not block
   */
  public void registered(IncarnationNumber number, Runnable renew) {
    renewal = renew;
    incarnation = number;
  }

  IncarnationNumber incarnation() {
    return incarnation;
  }

  String processNonce() {
    return processNonce;
  }

  /** Records the leader that the current voter knows; null if it knows none or did not respond. */
  void observeLeader(@Nullable NodeName known) {
    leader = known;
    var _ = leaders.leaderlessSinceNanos();
  }

  @Override
  public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
    KnownVoters.Voter voter = voters.current();
    IssuerPropose.Request request =
        new IssuerPropose.Request(processNonce, EntryEncoding.encode(entry), timeoutMillis);
    return voters
        .call(voter, PeerRpc.ISSUER_PROPOSE, request, timeoutMillis)
        .handle((response, thrown) -> {
          Submission submission =
              thrown == null
                  ? response.toSubmission()
                  : Propose.failed("voter " + voter.name(), thrown);
          if (submission instanceof Submission.Committed committed) {
            committed.replies().forEach(reply -> state.observeTime(reply.replicatedTimeMillis()));
          } else {
            voters.avoid(voter);
          }
          return submission;
        })
        .thenCompose(RemoteLog::paced);
  }

  /** Delays a failure, because reservations are retried at once, by every issuer of the cluster. */
  private static CompletableFuture<Submission> paced(Submission submission) {
    return submission instanceof Submission.Committed
        ? CompletableFuture.completedFuture(submission)
        : new CompletableFuture<Submission>()
            .completeOnTimeout(submission, FAILURE_PAUSE_MILLIS, TimeUnit.MILLISECONDS)
            .thenApplyAsync(failure -> failure, Thread::startVirtualThread);
  }

  @Override
  public CompletableFuture<ReadPoint> readPoint(long timeoutMillis) {
    return reads.apply(timeoutMillis);
  }

  private CompletableFuture<ReadPoint> round() {
    return CompletableFuture.supplyAsync(this::poll, Thread::startVirtualThread)
        .exceptionally(thrown -> {
          // An update may be half applied, so no later poll could vouch for the state.
          faults.halt(new Fault(Fault.Cause.UNEXPECTED, "a poll could not be applied", thrown));
          return new ReadPoint.Unreachable(thrown.toString());
        });
  }

  private ReadPoint poll() {
    KnownVoters.Voter voter = voters.current();
    IssuerPoll.Response response = send(voter, state.appliedIndex() == IssuerPoll.FIRST);
    if (response.verdict() == IssuerPoll.Verdict.ACCESS_CHANGED) {
      response = send(voter, true);
    }
    switch (response.verdict()) {
      case CONFIRMED -> {
        return apply(Objects.requireNonNull(response.update()));
      }
      case RENEW -> renewal.run();
      case EXPIRED -> faults.halt(new Fault(Fault.Cause.REMOVED, response.detail(), null));
      case ACCESS_CHANGED, UNREACHABLE -> voters.avoid(voter);
    }
    return new ReadPoint.Unreachable("voter %s: %s".formatted(voter.name(), response.detail()));
  }

  private IssuerPoll.Response send(KnownVoters.Voter voter, boolean withAccess) {
    IssuerPoll.Request request =
        state.request(incarnation.value(), processNonce, withAccess, VOTER_MILLIS_MAX);
    return voters
        .call(
            voter,
            PeerRpc.ISSUER_POLL,
            request,
            withAccess ? ACCESS_POLL_MILLIS_MAX : POLL_MILLIS_MAX)
        .exceptionally(thrown ->
            IssuerPoll.Response.of(IssuerPoll.Verdict.UNREACHABLE, Causes.message(thrown)))
        .join();
  }

  private ReadPoint apply(IssuerPoll.Update update) {
    ClusterRecord cluster = RecordEncoding.decodeCluster(update.cluster());
    if (cluster.featureLevel() > FeatureLevel.LATEST) {
      String why =
          "the cluster is at feature level %d, this version knows %d; upgrade this issuer"
              .formatted(cluster.featureLevel(), FeatureLevel.LATEST);
      faults.halt(new Fault(Fault.Cause.STATE_BROKEN, why, null));
      return new ReadPoint.Unreachable(why);
    }
    if (cluster.featureLevel() < FeatureLevel.SERVED_MIN) {
      Fault fault = MinimumLevel.tooLow(cluster.featureLevel(), "its voters run an earlier one");
      faults.halt(fault);
      return new ReadPoint.Unreachable(fault.detail());
    }
    voters.learn(cluster);
    state.apply(update, cluster);
    return new ReadPoint.Reached(new LogPosition(update.term(), update.index()));
  }

  @Override
  public @Nullable NodeName leader() {
    return leader;
  }

  @Override
  public long leaderlessSinceNanos() {
    return leaders.leaderlessSinceNanos();
  }
}
