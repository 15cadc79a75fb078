package io.tidemark.node.namespace.mark;

import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.Optional;

/**
 * Moves a counter's mark while members of 1.4.0 may run, whose leader can only release its whole
 * range. A move into that range becomes a move past it. Blocks.
 */
record ReleasingMove<R>(
    LeaderRanges leader,
    NamespaceRecord namespace,
    PeriodLabel label,
    long to,
    boolean dryRun,
    LeaderRanges.Move<R> move) {

  private static final long OVERTAKING_FACTOR = 8;
  private static final long PAST_MAX = 100_000;

  R run() {
    Optional<R> moved = pastRange();
    if (moved.isPresent()) {
      return moved.get();
    }
    // From here on, a new leader may have reserved up to the target, and not issued that far.
    try {
      R result = move.to(to, null);
      return result instanceof LineOutcome.HighWaterMarkRaised(long from, long mark) && from == mark
          ? pastRange().orElse(result)
          : result;
    } catch (ProblemException e) {
      if (!e.isRefusal(Problem.Code.MARK_NOT_RAISED)) {
        throw e;
      }
      return pastRange().orElseThrow(() -> e);
    }
  }

  /** Does nothing unless the leader would still issue values below the target. */
  private Optional<R> pastRange() {
    IdRange range =
        leader
            .ask(
                dryRun
                    ? new CounterRequest.Read(namespace.key(), label)
                    : new CounterRequest.Release(namespace.key(), label, to))
            .range();
    if (range.first() >= to || to > range.end()) {
      return Optional.empty();
    }
    // The release was in time. But requests go on from the range's end, and can overtake the move.
    for (long past = 1; ; past *= OVERTAKING_FACTOR) {
      try {
        return Optional.of(move.to(range.end() + past * range.step(), null));
      } catch (ProblemException e) {
        if (!e.isRefusal(Problem.Code.MARK_NOT_RAISED) || past >= PAST_MAX) {
          throw e;
        }
      }
    }
  }
}
