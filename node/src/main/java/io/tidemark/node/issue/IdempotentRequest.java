package io.tidemark.node.issue;

import io.tidemark.node.issue.IdempotentIssuer.Submission;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Proposes one idempotent request until it has a result. {@link IdempotentIssuer} builds the
 * command and interprets its outcome.
 *
 * @param plain issues as if the request were not idempotent; blocks
 * @param fromMemory the same without blocking; returns null if that is not possible
 * @param unresolved the problem to report if the rule is missing or stale even after catching up
 */
record IdempotentRequest(
    IssueRequest request,
    IdempotentIssuer issuer,
    QuorumRead quorumRead,
    Supplier<Result<List<String>>> plain,
    Supplier<@Nullable List<String>> fromMemory,
    Supplier<Problem> unresolved) {

  private static final long RETRY_NANOS = 20_000_000;

  /** Starts the request. In the common case no thread waits, and the first proposal settles it. */
  CompletableFuture<Result<IssuedIds>> start(BlockingRunner blocking) {
    IssuingContext context = issuer.context();
    long begun = context.nanos().getAsLong();
    return submit(blocking)
        .whenComplete(
            (result, _) -> {
              if (result instanceof Result.Success<IssuedIds>(IssuedIds ids) && !ids.replayed()) {
                context.metrics().committed(context.nanos().getAsLong() - begun);
              }
            });
  }

  private CompletableFuture<Result<IssuedIds>> submit(BlockingRunner blocking) {
    IssuingContext context = issuer.context();
    long deadline = context.sight().changeDeadlineNanos();
    Submission submission = issuer.prepareWithoutBlocking(request, fromMemory);
    if (submission == null) {
      return blocking.run(() -> complete(deadline, false));
    }
    return context
        .proposer()
        .proposeAsync(submission.command(), request.context())
        .thenCompose(
            proposal -> {
              Result<IssuedIds> result =
                  proposal instanceof Proposal.Decided decided && submission.isSettledBy(decided)
                      ? submission.resultOf(decided)
                      : null;
              return result != null && !IdempotentIssuer.UNPRINTABLE.equals(result)
                  ? CompletableFuture.completedFuture(result)
                  : CompletableFuture.supplyAsync(
                      () -> complete(deadline, true), Thread::startVirtualThread);
            });
  }

  /**
   * Attempts the request, and once more after a linearizable read if this node is behind. Blocks.
   *
   * @param proposed whether it was already proposed, so that it may have taken effect or still may
   */
  private Result<IssuedIds> complete(long deadline, boolean proposed) {
    Result<IssuedIds> result = attempt(deadline, proposed, false);
    boolean unprintable = IdempotentIssuer.UNPRINTABLE.equals(result);
    if (result != null && !unprintable) {
      return result;
    }
    Problem unconfirmed = quorumRead.confirm(deadline);
    if (unconfirmed != null) {
      return Result.failure(
          proposed || unprintable
              ? Problem.unknown(unconfirmed.code(), unconfirmed.detail(), true)
              : unconfirmed);
    }
    result = attempt(deadline, proposed, true);
    return result != null ? result : Result.failure(unresolved.get());
  }

  /**
   * Returns null if this node must catch up first, because it lacks the namespace, its latest rule,
   * or possibly an earlier record of the request.
   *
   * @param caughtUp whether this node has applied everything committed before the request arrived
   */
  private @Nullable Result<IssuedIds> attempt(long deadline, boolean proposed, boolean caughtUp) {
    return switch (issuer.prepare(request, plain)) {
      case null -> null;
      case Result.Failure<Submission>(Problem problem) -> Result.failure(problem);
      case Result.Success<Submission>(Submission submission) -> {
        Problem noRoom = proposed ? null : issuer.lackOfRoom(submission);
        if (noRoom != null) {
          yield caughtUp ? Result.failure(noRoom) : null;
        }
        yield decide(submission, deadline, proposed, caughtUp);
      }
    };
  }

  /** Proposes the command until it has an outcome. Returns null as {@link #attempt} does. */
  private @Nullable Result<IssuedIds> decide(
      Submission submission, long deadline, boolean proposed, boolean caughtUp) {
    IssuingContext context = issuer.context();
    boolean unknown = proposed;
    while (true) {
      Proposal proposal =
          context.proposer().propose(submission.command(), request.context()).join();
      if (request.date() == null
          && ReservationResult.isUntimely(proposal, context.periodClock())
          && !caughtUp) {
        return null; // The entry itself showed that the period has ended; try the next one.
      }
      String detail;
      switch (proposal) {
        case Proposal.Decided decided -> {
          return submission.resultOf(decided);
        }
        case Proposal.Refused(String why) -> detail = why;
        case Proposal.Unknown(String why) -> {
          detail = why;
          unknown = true;
        }
      }
      if (context.sight().isLost() || context.sight().millisUntil(deadline) <= 0) {
        return Result.failure(
            unknown
                ? Problem.unknown(Problem.Code.NO_QUORUM, detail, true)
                : Problem.unavailable(Problem.Code.NO_QUORUM, detail));
      }
      // The command is idempotent, so it is safe to retry.
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }
}
