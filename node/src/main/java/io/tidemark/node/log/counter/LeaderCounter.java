package io.tidemark.node.log.counter;

import io.tidemark.clock.Ticker;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineCommand.ReserveRange;
import io.tidemark.core.line.LineOutcome.RangeReserved;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.SkipCause;
import io.tidemark.layout.TimestampLayout;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.counter.CounterRequest.Read;
import io.tidemark.node.log.counter.CounterRequest.Release;
import io.tidemark.node.log.counter.CounterRequest.Skip;
import io.tidemark.node.log.counter.CounterRequest.Take;
import io.tidemark.node.service.request.BargingLock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The range that the leader holds of one line in one term, and the queue of its requests.
 *
 * <ol>
 *   <li>Only the reply to a committed reservation adds values, and each leaves once, in order.
 *   <li>A request uses the range only after a {@link LineState} that was current after its arrival
 *       has allowed that, or after a reservation that was proposed after its arrival.
 *   <li>While a reservation is in flight, all requests wait. So a read never reports a mark that
 *       later values are below.
 *   <li>Values that were dropped or skipped never return.
 * </ol>
 *
 * <p>Thread-safe. Responses and proposals leave after the lock is released.
 */
final class LeaderCounter {

  /** Each node has one request for values in flight; the rest are reads. */
  private static final int QUEUED_MAX = 1_024;

  /** How far timestamps are reserved ahead of the clock, and so their lead after a failover. */
  private static final long TIMESTAMPS_AHEAD_MILLIS = 1_000;

  private final NamespaceKey namespace;
  private final PeriodLabel label;
  private final StateReader state;
  private final BooleanSupplier inTerm;
  private final Function<LineCommand, CompletableFuture<Proposal>> proposer;
  private final ObjLongConsumer<SkipCause> skips;
  private final Ticker ticker;

  private final BargingLock lock = new BargingLock();
  private final ReserveAhead ahead;
  private final HeldValues held = new HeldValues();
  private final ArrayDeque<CounterCall> queue = new ArrayDeque<>(2);
  private @Nullable LineState lastRead;
  private boolean reserving;
  private boolean retired;

  /** Whether the line has timestamps, of which skipping any number loses nothing. */
  private boolean ofTimestamps;

  LeaderCounter(
      NamespaceKey namespace,
      PeriodLabel label,
      StateReader state,
      BooleanSupplier inTerm,
      Function<LineCommand, CompletableFuture<Proposal>> proposer,
      ObjLongConsumer<SkipCause> skips,
      Ticker ticker) {
    this.namespace = namespace;
    this.label = label;
    this.state = state;
    this.inTerm = inTerm;
    this.proposer = proposer;
    this.skips = skips;
    this.ticker = ticker;
    this.ahead = new ReserveAhead(ticker.nanos());
  }

  void submit(CounterCall call) {
    List<Runnable> afterwards = new ArrayList<>(1);
    try (var _ = lock.hold()) {
      if (retired || queue.size() >= QUEUED_MAX) {
        CounterReason reason = retired ? CounterReason.QUIET : CounterReason.OVERLOAD;
        afterwards.add(() -> call.decline(reason));
      } else {
        if (call.request() instanceof Take take) {
          ahead.requested(take.count(), ticker.nanos());
        }
        queue.add(call);
        advance(afterwards);
        reportDropped();
      }
    }
    afterwards.forEach(Runnable::run);
  }

  /**
   * Stops serving for good if the line is idle, and returns whether it did.
   *
   * @param crowded whether it should even if that skips values, or forgets how the last one left
   */
  boolean retireIfIdle(boolean crowded) {
    try (var _ = lock.hold()) {
      boolean shown = lastRead != null && lastRead.showsRanges() && !lastRead.hidesRange();
      retired |=
          !reserving && ahead.isIdle(ticker.nanos()) && (crowded || (held.count() == 0 && !shown));
      if (retired) {
        held.drop();
        reportDropped();
      }
      return retired;
    }
  }

  /** Serves the queue as far as the range reaches, and reserves for the rest. */
  private void advance(List<Runnable> afterwards) {
    if (reserving || queue.isEmpty()) {
      return;
    }
    LineState line = state.read(this::currentState);
    if (!inTerm.getAsBoolean()) {
      // The mark may be the end of a later leader's range, which a read must not report.
      decline(queue.size(), CounterReason.NO_LEADER, afterwards);
      return;
    }
    observeMark(line.mark());
    held.dropUnlessAllowedBy(line);
    declineClosed(line, afterwards);
    serve(queue.size(), line.replicatedMillis(), CounterReason.HELD, afterwards);
    NamespaceRecord open = line.open();
    if (open != null && !queue.isEmpty()) {
      reserve(open, line.showsRanges(), afterwards);
    }
  }

  private LineState currentState(View view) {
    if (lastRead == null || lastRead.index() != view.cluster().applied().index()) {
      lastRead = LineState.read(view, namespace, label);
    }
    return lastRead;
  }

  private void observeMark(long mark) {
    if (held.observeMark(mark)) {
      ahead.markMoved(ticker.nanos());
    }
  }

  /** What an ended term leaves is counted by its successor. */
  private void reportDropped() {
    long dropped = held.takeDropped();
    if (dropped > 0 && !ofTimestamps && inTerm.getAsBoolean()) {
      skips.accept(SkipCause.DROPPED, dropped);
    }
  }

  private void decline(int requests, CounterReason reason, List<Runnable> afterwards) {
    for (int i = 0; i < requests; i++) {
      CounterCall call = queue.remove();
      afterwards.add(() -> call.decline(reason));
    }
  }

  private void declineClosed(LineState line, List<Runnable> afterwards) {
    for (Iterator<CounterCall> calls = queue.iterator(); calls.hasNext(); ) {
      CounterCall call = calls.next();
      CounterReason reason = call.request() instanceof Take take ? line.refusalOf(take) : null;
      if (reason != null) {
        calls.remove();
        afterwards.add(() -> call.decline(reason));
      }
    }
  }

  /** Serves up to this many requests, and stops at one that the range is too short for. */
  private void serve(
      int requests, long replicatedMillis, CounterReason reason, List<Runnable> afterwards) {
    for (int i = 0; i < requests; i++) {
      if (queue.element().request() instanceof Take take) {
        if (take.isStamped()) {
          held.catchUpWith(take.stamp());
        }
        if (take.count() > held.count()) {
          return;
        }
      }
      CounterCall call = queue.remove();
      IdRange range =
          switch (call.request()) {
            case Take take -> held.take(take.count());
            case Read _ -> held.unissued();
            case Skip skip -> held.skipTo(skip.to());
            case Release release -> release(release.limit());
          };
      CounterValues values = new CounterValues(range, replicatedMillis, held.mayFollowRaise());
      afterwards.add(() -> call.serve(values, reason));
    }
  }

  private IdRange release(long limit) {
    IdRange range = held.release(limit);
    if (range.first() < limit) {
      ahead.markMoved(ticker.nanos());
    }
    return range;
  }

  private void reserve(NamespaceRecord open, boolean showsRanges, List<Runnable> afterwards) {
    long now = ticker.nanos();
    boolean stamped = LineState.isOfTimestamps(open);
    if (stamped || ahead.hasJustMoved(now)) {
      held.drop(); // Another move, or the time, could keep the new range from extending it.
    }
    int requests = 0;
    long missing = -held.count();
    boolean busy = false;
    long stamp = Take.NO_STAMP;
    for (CounterCall call : queue) {
      if (call.request() instanceof Take take) {
        missing += take.count();
        busy |= take.busy();
        stamp = Math.max(stamp, take.stamp());
      }
      requests++;
      if (missing > SequenceRule.RANGE_SIZE_MAX - Take.COUNT_MAX) {
        break;
      }
    }
    LineCommand command =
        stamped
            ? timestamps(open, missing, stamp, now)
            : range(open, missing, busy ? withReserve(open, missing, now) : missing, showsRanges);
    int covered = requests;
    reserving = true;
    ofTimestamps = stamped;
    afterwards.add(() -> {
      var _ = proposer.apply(command).thenAccept(proposal -> conclude(command, proposal, covered));
    });
  }

  private LineCommand range(NamespaceRecord open, long missing, long wanted, boolean showsRanges) {
    return new ReserveRange(
        namespace.name(),
        open.generation(),
        label,
        missing,
        wanted,
        ((Take) queue.element().request()).period(),
        showsRanges && wanted > missing ? LineCommand.Route.LEADER : LineCommand.Route.ANY);
  }

  /**
   * The end follows the clock and not the mark, so that dropped ranges don't add up to a lead. The
   * demand matters only while the line is beyond that end, as after a restore.
   */
  private LineCommand timestamps(NamespaceRecord open, long missing, long stamp, long nowNanos) {
    return new LineCommand.ReserveTimestamps(
        namespace.name(),
        open.generation(),
        stamp,
        Math.min(missing + ahead.count(Long.MAX_VALUE, nowNanos), SequenceRule.RANGE_SIZE_MAX),
        TimestampLayout.millis(stamp) + TIMESTAMPS_AHEAD_MILLIS);
  }

  private long withReserve(NamespaceRecord open, long missing, long nowNanos) {
    long left = state.read(view -> LineState.valuesLeft(view, open, held.end()));
    long sizeMax = Objects.requireNonNull(open.rule().sequence()).rangeSize().max();
    return Math.max(missing, Math.min(missing + ahead.count(left - missing, nowNanos), sizeMax));
  }

  /**
   * @param covered how many requests at the head of the queue it was proposed for
   */
  private void conclude(LineCommand command, Proposal proposal, int covered) {
    List<Runnable> afterwards = new ArrayList<>();
    try (var _ = lock.hold()) {
      reserving = false;
      if (proposal instanceof Proposal.Decided(_, RangeReserved reserved, long replicatedMillis)
          && inTerm.getAsBoolean()) {
        // Timestamps may begin above the mark although nothing has moved that.
        if (held.observeMark(reserved.range().first()) && !ofTimestamps) {
          ahead.markMoved(ticker.nanos());
        }
        held.extend(reserved);
        serve(covered, replicatedMillis, CounterReason.REFILL, afterwards);
      } else {
        // The nodes propose for themselves now, and learn the reason from the log.
        held.forget();
        decline(
            covered,
            inTerm.getAsBoolean() ? CounterReason.REFILL_FAILED : CounterReason.NO_LEADER,
            afterwards);
        if (proposal instanceof Proposal.Unknown && command instanceof ReserveRange lost) {
          skips.accept(SkipCause.LOST_RESPONSE, lost.countWanted());
        }
      }
      advance(afterwards);
      reportDropped();
    }
    afterwards.forEach(Runnable::run);
  }
}
