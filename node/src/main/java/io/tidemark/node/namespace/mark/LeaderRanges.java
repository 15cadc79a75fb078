package io.tidemark.node.namespace.mark;

import io.tidemark.core.line.LineCommand.LeaderSkip;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.CounterResponse;
import io.tidemark.node.log.counter.CounterValues;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads and moves counters of which the leader may hold values below the mark. The applied state
 * must be current. Blocks.
 */
public record LeaderRanges(
    OrderedCounters counters, LeaderTracker leaderTracker, ClusterState state) {

  private static final long RETRY_NANOS = 10_000_000;

  /**
   * Where a line stands.
   *
   * @param next the value that it would issue next
   * @param inRange whether the leader has said so, because it holds a range
   * @param mayFollowRaise whether a raise that isn't recorded yet may have led to that value
   */
  public record Position(long next, long mark, boolean inRange, boolean mayFollowRaise) {}

  /** Commits a new mark or, in a dry run, tries it. */
  interface Move<R> {
    /**
     * @param byLeader what the leader has skipped, if the move only records that
     */
    R to(long mark, @Nullable LeaderSkip byLeader);
  }

  /**
   * A line as this node has applied it.
   *
   * @param mayHideRange whether the cluster is at a level at which no line shows a range
   */
  private record Stored(long mark, long term, boolean showsRange, boolean mayHideRange) {}

  /** Returns where a sequence without series stands; empty if its line has not started. */
  Optional<Position> position(NamespaceRecord namespace, PeriodLabel label) {
    return stored(namespace, label).map(line -> position(namespace, label, line));
  }

  private Position position(NamespaceRecord namespace, PeriodLabel label, Stored line) {
    var read = new CounterRequest.Read(namespace.key(), label);
    if (line.showsRange()) {
      CounterValues held = ask(read);
      return new Position(held.range().first(), held.range().end(), true, held.mayFollowRaise());
    }
    IdRange held = line.mayHideRange() && isCovered(namespace) ? ask(read).range() : null;
    return held != null && held.count() > 0
        ? new Position(held.first(), held.end(), true, false)
        : new Position(line.mark(), line.mark(), false, false);
  }

  /**
   * Moves a line to a value, judged by what was issued. A mark never falls, so within its range the
   * leader skips to that value, and a second command records that.
   */
  <R> R moveMark(
      @Nullable NamespaceRecord namespace,
      PeriodLabel label,
      long to,
      boolean dryRun,
      Move<R> move) {
    if (namespace != null
        && isCovered(namespace)
        && state.featureLevel() < FeatureLevel.DIRECT_INCREMENTS) {
      return new ReleasingMove<R>(this, namespace, label, to, dryRun, move).run();
    }
    try {
      return move.to(to, null);
    } catch (ProblemException e) {
      if (namespace == null || !e.isRefusal(Problem.Code.MARK_NOT_RAISED)) {
        throw e;
      }
      state.catchUp();
      Stored line = stored(namespace, label).filter(Stored::showsRange).orElseThrow(() -> e);
      IdRange range =
          ask(dryRun
                  ? new CounterRequest.Read(namespace.key(), label)
                  : new CounterRequest.Skip(namespace.key(), label, to))
              .range();
      if (range.count() == 0 || range.first() >= to) {
        throw e;
      }
      return move.to(to, new LeaderSkip(range.first(), line.term()));
    }
  }

  private Optional<Stored> stored(NamespaceRecord namespace, PeriodLabel label) {
    return state.readLocal(view -> {
      LineRecord line =
          view.table(LineRecord.TABLE)
              .get(new LineKey(namespace.tenant(), namespace.number(), label));
      long term = view.cluster().applied().term();
      return Optional.ofNullable(line)
          .map(found ->
              new Stored(
                  found.highWaterMark(),
                  term,
                  found.showsRangeOf(term),
                  view.cluster().featureLevel() < FeatureLevel.DIRECT_INCREMENTS));
    });
  }

  private static boolean isCovered(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    return rule != null && OrderedCounters.cover(rule);
  }

  /** Fails if the leader doesn't respond, because the mark alone is then no answer. */
  CounterValues ask(CounterRequest request) {
    long deadline = leaderTracker.deadlineNanos();
    while (!leaderTracker.isLost() && leaderTracker.millisUntil(deadline) > 0) {
      Optional<CounterValues> response =
          counters
              .submit(request)
              .thenApply(CounterResponse::values)
              .completeOnTimeout(
                  Optional.empty(), leaderTracker.millisUntil(deadline), TimeUnit.MILLISECONDS)
              .join();
      if (response.isPresent()) {
        return response.get();
      }
      leaderTracker.ticker().park(RETRY_NANOS);
    }
    throw ProblemException.unavailable(
        Problem.Code.NO_QUORUM,
        "no leader with a majority has said where namespace %s stands"
            .formatted(request.namespace().name()));
  }
}
