package io.tidemark.node.operate;

import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.peer.MemberChange;
import io.tidemark.node.peer.MembershipChanger;
import io.tidemark.node.service.ClusterMembership;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles operators' requests for membership changes. */
public final class MembershipService implements ClusterMembership {

  private static final Logger LOG = LoggerFactory.getLogger(MembershipService.class);

  /** The timeout of one request. If a change takes longer, the client repeats the request. */
  private static final long CHANGE_MILLIS_MAX = 8_000;

  private static final long RETRY_MILLIS = 50;

  private static final long READ_MILLIS_MAX = 1_000;

  private final MembershipChanger roster;
  private final ReplicatedLog log;
  private final LeaderTracker leaderTracker;
  private final LongSupplier nanos;

  public MembershipService(
      MembershipChanger roster,
      ReplicatedLog log,
      LeaderTracker leaderTracker,
      LongSupplier nanos) {
    this.roster = roster;
    this.log = log;
    this.leaderTracker = leaderTracker;
    this.nanos = nanos;
  }

  @Override
  public Result<Changed> change(RequestContext context, MemberChange change) {
    long deadline = nanos.getAsLong() + TimeUnit.MILLISECONDS.toNanos(CHANGE_MILLIS_MAX);
    MemberChange.Result result = roster.change(change, millisUntil(deadline)).join();
    // A leader that is being removed transfers leadership first, so retry with the new one.
    while (result.verdict() == MemberChange.Verdict.NO_LEADER
        && !leaderTracker.isLost()
        && millisUntil(deadline) > RETRY_MILLIS) {
      if (!paused()) {
        break;
      }
      result = roster.change(change, millisUntil(deadline)).join();
    }
    if (result.verdict() == MemberChange.Verdict.DONE) {
      LOG.info("{} is complete, as requested", change.text());
    }
    return toResult(result);
  }

  private Result<Changed> toResult(MemberChange.Result result) {
    String detail = result.detail();
    return switch (result.verdict()) {
      case DONE -> {
        // Makes the change visible to the next read on this node.
        var _ = log.readPoint(READ_MILLIS_MAX).join();
        yield Result.of(new Changed(true, result.membersIndex()));
      }
      case RUNNING -> Result.of(new Changed(false, -1));
      case NO_LEADER -> Result.failure(Problem.unavailable(Code.NO_QUORUM, detail));
      case CONFLICT -> Result.failure(Problem.refused(Code.MEMBERSHIP_CONFLICT, detail));
      case UNKNOWN_MEMBER -> Result.failure(Problem.refused(Code.MEMBER_NOT_FOUND, detail));
      case NOT_YET -> Result.failure(Problem.unavailable(Code.MEMBER_NOT_READY, detail));
      case UNFIT -> Result.failure(Problem.refused(Code.MEMBER_UNFIT, detail));
      case QUORUM_AT_RISK -> Result.failure(Problem.refused(Code.QUORUM_AT_RISK, detail));
      case UNKNOWN -> Result.failure(Problem.unknown(Code.NO_QUORUM, detail, true));
    };
  }

  private static boolean paused() {
    try {
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private long millisUntil(long deadlineNanos) {
    return Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - nanos.getAsLong()));
  }
}
