package io.tidemark.node.member;

import io.tidemark.node.log.Submission;
import io.tidemark.replica.EntryRefusedException;
import io.tidemark.replica.RepliesMessage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Submits entries to the local Raft server and classifies the result. Only an entry that Ratis
 * rejects before appending it is {@link Submission.Refused}. {@code NotLeaderException} does not
 * qualify: Ratis also returns it for entries that a deposed leader has already appended, and that
 * its successor may still commit.
 *
 * <p>Every reply passes through here on the leader, whichever node proposed the entry.
 */
final class Submitter {

  private final Division division;
  private final PendingSubmissions pending;

  Submitter(Division division, PendingSubmissions pending) {
    this.division = division;
    this.pending = pending;
  }

  /**
   * Submits an entry if this node is the leader. Completes normally, at the latest shortly after
   * the timeout.
   */
  CompletableFuture<Submission> submit(byte[] entry, long timeoutMillis) {
    if (!division.isLeaderReady()) {
      return CompletableFuture.completedFuture(
          new Submission.Refused("node %s is not the leader".formatted(division.self())));
    }
    return pending.track(
        division.self(),
        division
            .write(Message.valueOf(ByteString.copyFrom(entry)))
            .<Submission>thenApply(this::toSubmission)
            .exceptionally(thrown -> new Submission.Unknown(reason(thrown))),
        timeoutMillis);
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
    Throwable cause =
        thrown instanceof CompletionException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    return "%s: %s".formatted(cause.getClass().getSimpleName(), cause.getMessage());
  }
}
