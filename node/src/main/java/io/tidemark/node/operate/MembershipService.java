package io.tidemark.node.operate;

import io.tidemark.clock.Ticker;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.peer.MembershipChanger;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.ProblemException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles operators' requests for membership changes. */
public final class MembershipService {

  private static final Logger LOG = LoggerFactory.getLogger(MembershipService.class);

  /** The timeout of one request. If a change takes longer, the client repeats the request. */
  private static final long CHANGE_MILLIS_MAX = 8_000;

  private static final long RETRY_MILLIS = 50;

  private static final long READ_MILLIS_MAX = 1_000;

  private final MembershipChanger roster;
  private final ReplicatedLog log;
  private final LeaderTracker leaderTracker;
  private final Ticker ticker;

  public MembershipService(
      MembershipChanger roster, ReplicatedLog log, LeaderTracker leaderTracker, Ticker ticker) {
    this.roster = roster;
    this.log = log;
    this.leaderTracker = leaderTracker;
    this.ticker = ticker;
  }

  /**
   * Starts or continues a membership change. The call is idempotent.
   *
   * @return a success even while the change is still in progress
   */
  public Changed change(MemberChange change) {
    long deadline = ticker.nanos() + TimeUnit.MILLISECONDS.toNanos(CHANGE_MILLIS_MAX);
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
    return changed(result);
  }

  private Changed changed(MemberChange.Result result) {
    String detail = result.detail();
    return switch (result.verdict()) {
      case DONE -> {
        // Makes the change visible to the next read on this node.
        var _ = log.readPoint(READ_MILLIS_MAX).join();
        yield new Changed(true, result.membersIndex());
      }
      case RUNNING -> new Changed(false, -1);
      case NO_LEADER -> throw ProblemException.unavailable(Code.NO_QUORUM, detail);
      case CONFLICT -> throw ProblemException.refused(Code.MEMBERSHIP_CONFLICT, detail);
      case UNKNOWN_MEMBER -> throw ProblemException.refused(Code.MEMBER_NOT_FOUND, detail);
      case NOT_YET -> throw ProblemException.unavailable(Code.MEMBER_NOT_READY, detail);
      case UNFIT -> throw ProblemException.refused(Code.MEMBER_UNFIT, detail);
      case QUORUM_AT_RISK -> throw ProblemException.refused(Code.QUORUM_AT_RISK, detail);
      case UNKNOWN -> throw ProblemException.unknown(Code.NO_QUORUM, detail, true);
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
    return Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - ticker.nanos()));
  }

  /**
   * An accepted membership change.
   *
   * @param done false while it is in progress
   * @param membersIndex the log index of the configuration in effect; -1 while it is in progress
   */
  public record Changed(boolean done, long membersIndex) {}
}
