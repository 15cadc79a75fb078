package io.tidemark.node.namespace.mark;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.CounterValues;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Asks the leader which values of an ordered counter it has reserved but not issued. The namespace
 * must come from a linearizable read. Blocks.
 */
public record LeaderRanges(
    OrderedCounters counters, ClusterState state, LeaderTracker leaderTracker) {

  private static final long RETRY_NANOS = 10_000_000;
  private static final long OVERTAKING_FACTOR = 8;
  private static final long PAST_MAX = 100_000;

  /** Returns the values that the leader holds of a line; empty if the mark is the next value. */
  Optional<IdRange> unissued(NamespaceRecord namespace, PeriodLabel label) {
    return ask(namespace, new CounterRequest.Read(namespace.key(), label));
  }

  /**
   * Moves a mark, judged by what was issued. A mark never falls, so a move into the leader's range
   * becomes a move past it.
   *
   * @param move commits a new mark or, in a dry run, tries it
   */
  <R> R moveMark(
      @Nullable NamespaceRecord namespace,
      PeriodLabel label,
      long to,
      boolean dryRun,
      LongFunction<R> move) {
    Optional<R> moved = movePastRange(namespace, label, to, dryRun, move);
    if (moved.isPresent()) {
      return moved.get();
    }
    try {
      return move.apply(to);
    } catch (ProblemException e) {
      if (!e.isRefusal(Problem.Code.MARK_NOT_RAISED)) {
        throw e;
      }
      // A new leader may have reserved beyond the target meanwhile, and not issued that far.
      return movePastRange(namespace, label, to, dryRun, move).orElseThrow(() -> e);
    }
  }

  /** Like {@link #moveMark}, but only if the leader would still issue values below the target. */
  <R> Optional<R> movePastRange(
      @Nullable NamespaceRecord namespace,
      PeriodLabel label,
      long to,
      boolean dryRun,
      LongFunction<R> move) {
    Optional<IdRange> released = Optional.empty();
    if (namespace != null) {
      released =
          dryRun
              ? unissued(namespace, label)
              : ask(namespace, new CounterRequest.Release(namespace.key(), label, to));
    }
    IdRange range = released.filter(held -> held.first() < to && to <= held.end()).orElse(null);
    if (range == null) {
      return Optional.empty();
    }
    // The release was in time. But requests go on from the range's end, and can overtake the move.
    for (long past = 1; ; past *= OVERTAKING_FACTOR) {
      try {
        return Optional.of(move.apply(range.end() + past * range.step()));
      } catch (ProblemException e) {
        if (!e.isRefusal(Problem.Code.MARK_NOT_RAISED) || past >= PAST_MAX) {
          throw e;
        }
      }
    }
  }

  /** Fails if the leader doesn't respond, because the mark alone is then no answer. */
  private Optional<IdRange> ask(NamespaceRecord namespace, CounterRequest request) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null || !OrderedCounters.cover(rule, state.featureLevel())) {
      return Optional.empty();
    }
    long deadline = leaderTracker.deadlineNanos();
    while (!leaderTracker.isLost() && leaderTracker.millisUntil(deadline) > 0) {
      Optional<CounterValues> response =
          counters
              .submit(request)
              .completeOnTimeout(
                  Optional.empty(), leaderTracker.millisUntil(deadline), TimeUnit.MILLISECONDS)
              .join();
      if (response.isPresent()) {
        return response.map(CounterValues::range).filter(range -> range.count() > 0);
      }
      leaderTracker.ticker().park(RETRY_NANOS);
    }
    throw ProblemException.unavailable(
        Problem.Code.NO_QUORUM,
        "no leader with a majority has said where namespace %s stands".formatted(namespace.name()));
  }
}
