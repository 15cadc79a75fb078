package io.tidemark.node.cluster.member;

import io.tidemark.clock.Ticker;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.encoding.EncodingException;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.node.log.Submission;
import io.tidemark.node.recovery.archive.ReplyGate;
import io.tidemark.node.recovery.archive.RollbackGuard;
import io.tidemark.node.support.failure.Causes;
import io.tidemark.replica.ratis.EntryRefusedException;
import io.tidemark.replica.ratis.RepliesMessage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Submits entries to the local Raft server and classifies the result. Only an entry that is
 * rejected before Ratis appends it is {@link Submission.Refused}. {@code NotLeaderException} does
 * not qualify: Ratis also returns it for entries that a deposed leader has already appended, and
 * that its successor may still commit.
 *
 * <p>Every reply passes through here on the leader, whichever node proposed the entry. So this is
 * where replies wait for the archive.
 */
final class Submitter {

  /** The gate gives up this much earlier than the proposer, which then learns the reason. */
  private static final long GATE_MARGIN_MILLIS = 200;

  /** Exempt commands are small and travel alone, so a larger entry need not be decoded. */
  private static final int EXEMPT_BYTES_MAX = 4_096;

  private final Division division;
  private final PendingSubmissions pending;
  private final ReplyGate gate;
  private final RollbackGuard guard;
  private final Ticker ticker;
  private final SubmitQueue queue;

  Submitter(
      Division division,
      PendingSubmissions pending,
      ReplyGate gate,
      RollbackGuard guard,
      Ticker ticker) {
    this.division = division;
    this.pending = pending;
    this.gate = gate;
    this.guard = guard;
    this.ticker = ticker;
    this.queue = new SubmitQueue(ticker);
  }

  /**
   * Submits an entry if this node is the leader. Completes normally, at the latest shortly after
   * the timeout.
   */
  CompletableFuture<Submission> submit(byte[] entry, long timeoutMillis) {
    if (!division.isLeaderReady()) {
      return notLeader();
    }
    Submission refusal = guard.refusal();
    if (refusal == null && gate.isGated()) {
      refusal = gate.refusal();
    }
    if (refusal != null && !isExempt(entry)) {
      return CompletableFuture.completedFuture(refusal);
    }
    long deadlineNanos =
        ticker.nanos()
            + TimeUnit.MILLISECONDS.toNanos(
                timeoutMillis - Math.min(GATE_MARGIN_MILLIS, timeoutMillis / 4));
    return pending.track(
        division.self(),
        queue
            .add(() -> append(entry, deadlineNanos), timeoutMillis)
            .exceptionally(thrown -> new Submission.Unknown(reason(thrown))),
        timeoutMillis);
  }

  /** Checks the role again, because Ratis' own rejection would leave the outcome unknown. */
  private CompletableFuture<Submission> append(byte[] entry, long deadlineNanos) {
    if (!division.isLeaderReady()) {
      return notLeader();
    }
    return division
        .write(Message.valueOf(ByteString.copyFrom(entry)))
        .thenCompose(reply -> onceArchived(toSubmission(reply), entry, deadlineNanos));
  }

  private CompletableFuture<Submission> notLeader() {
    return CompletableFuture.completedFuture(
        new Submission.Refused("node %s is not the leader".formatted(division.self())));
  }

  private CompletableFuture<Submission> onceArchived(
      Submission submission, byte[] entry, long deadlineNanos) {
    return gate.isGated()
            && submission instanceof Submission.Committed committed
            && !isExempt(entry)
        ? gate.hold(committed, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - ticker.nanos()))
        : CompletableFuture.completedFuture(submission);
  }

  private static boolean isExempt(byte[] entry) {
    try {
      return entry.length <= EXEMPT_BYTES_MAX
          && EntryEncoding.decode(entry).envelopes().stream()
              .allMatch(envelope -> ArchiveRules.isExempt(envelope.command()));
    } catch (EncodingException e) {
      return false;
    }
  }

  private Submission toSubmission(RaftClientReply reply) {
    if (reply.isSuccess() && reply.getMessage() instanceof RepliesMessage(var replies)) {
      return new Submission.Committed(division.positionOf(reply.getLogIndex()), replies);
    }
    RaftException exception = reply.getException();
    return neverAppended(exception)
        ? new Submission.Refused(reason(exception))
        : new Submission.Unknown(reason(exception));
  }

  /** Thrown by Ratis only before it appends; see RaftServerImpl.checkLeaderState and writeAsync. */
  private static boolean neverAppended(@Nullable RaftException exception) {
    return exception instanceof LeaderNotReadyException
        || exception instanceof LeaderSteppingDownException
        || (exception != null && exception.getCause() instanceof EntryRefusedException);
  }

  private static String reason(@Nullable Throwable thrown) {
    if (thrown == null) {
      return "the Raft server gave no reason";
    }
    Throwable cause = Causes.unwrap(thrown);
    return "%s: %s".formatted(cause.getClass().getSimpleName(), cause.getMessage());
  }
}
