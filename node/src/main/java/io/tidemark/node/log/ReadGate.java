package io.tidemark.node.log;

import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.state.View;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.RunningRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Holds back reads until the archive has everything that they may have seen. Otherwise a caller
 * could learn a number that an exact restore gives to someone else.
 *
 * <p>In sync mode the leader replies only to archived entries. So the gate watches this node's
 * replies, and proposes an entry of its own if none is recent enough. Thread-safe.
 */
public final class ReadGate {
  private static final long RETRY_MILLIS = 50;

  private final StateReader state;
  private final AtomicLong repliedIndex = new AtomicLong(-1);

  public ReadGate(StateReader state) {
    this.state = state;
  }

  /** Returns a writer that shows the log's replies to this gate. */
  public LogWriter watching(LogWriter log) {
    return new LogWriter() {
      @Override
      public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
        return log.submit(entry, timeoutMillis)
            .whenComplete((submission, _) -> observe(entry, submission));
      }

      @Override
      public boolean holdsReplies() {
        return log.holdsReplies();
      }
    };
  }

  private void observe(Entry entry, @Nullable Submission submission) {
    if (submission instanceof Submission.Committed committed && !isExempt(entry)) {
      repliedIndex.accumulateAndGet(committed.position().index(), Math::max);
    }
  }

  private static boolean isExempt(Entry entry) {
    return entry.envelopes().stream().map(Envelope::command).allMatch(ArchiveRules::isExempt);
  }

  /**
   * Waits until what this node has applied so far may be shown, or fails at the request deadline.
   */
  void await(Proposer proposer, LeaderTracker leaderTracker, RunningRequest request) {
    if (!state.read(this::mayBeShown)) {
      var _ = request.waitFor(() -> awaitReply(proposer, leaderTracker));
    }
  }

  private boolean awaitReply(Proposer proposer, LeaderTracker leaderTracker) {
    long deadline = leaderTracker.deadlineNanos();
    while (!state.read(this::mayBeShown)) {
      String detail;
      Proposer.Attempt attempt =
          proposer.attempt(new IncarnationCommand.ReportClock(), RequestContext.ofNode());
      switch (leaderTracker.await(attempt, deadline)) {
        case Proposal.Decided _ -> {
          return true;
        }
        case Proposal.Refused refused -> detail = refused.detail();
        case Proposal.Unknown unknown -> detail = unknown.detail();
      }
      // An election is worth waiting for, but an outage of the store is not.
      Problem.Code code = Undecided.codeOf(detail);
      if (code == Problem.Code.ARCHIVE_UNAVAILABLE
          || leaderTracker.isLost()
          || leaderTracker.millisUntil(deadline) <= RETRY_MILLIS) {
        throw ProblemException.unavailable(code, detail);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
    }
    return true;
  }

  private boolean mayBeShown(View view) {
    ArchiveRecord archive = ArchiveRecord.of(view);
    return archive == null
        || !archive.isGated()
        || view.cluster().applied().index() <= repliedIndex.get();
  }
}
