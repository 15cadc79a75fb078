package io.tidemark.node.log.counter;

import io.tidemark.clock.Ticker;
import io.tidemark.core.line.LineCommand.ReserveRange;
import io.tidemark.core.line.LineOutcome.RangeReserved;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.counter.CounterRequest.Read;
import io.tidemark.node.log.counter.CounterRequest.Release;
import io.tidemark.node.log.counter.CounterRequest.Take;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The range that the leader holds of one line in one term, and the queue of its requests.
 *
 * <ol>
 *   <li>Only the reply to a committed reservation adds values, and each leaves once, in order.
 *   <li>A request uses the range only after a {@link LineState} that was read after its arrival has
 *       allowed that, or after a reservation that was proposed after its arrival.
 *   <li>While a reservation is in flight, all requests wait. So a read never reports a mark that
 *       later values are below.
 *   <li>Values that were dropped never return.
 * </ol>
 *
 * <p>Thread-safe. Responses and proposals leave after the lock is released.
 */
final class LeaderCounter {

  /** Each node has one request for values in flight; the rest are reads. */
  private static final int QUEUED_MAX = 1_024;

  private static final IdRange UNKNOWN = new IdRange(0, 0, 1);

  private final NamespaceKey namespace;
  private final PeriodLabel label;
  private final StateReader state;
  private final BooleanSupplier inTerm;
  private final Function<ReserveRange, CompletableFuture<Proposal>> proposer;
  private final Ticker ticker;
  private final ReserveAhead ahead;
  private final ArrayDeque<CounterCall> queue = new ArrayDeque<>(2);

  /** From the next value to the last known mark. */
  private IdRange held = UNKNOWN;

  /** The last range that a raise has released. Reads report it until the mark moves. */
  private IdRange released = UNKNOWN;

  private long heldNumber;
  private long heldGeneration;
  private boolean reserving;
  private boolean retired;

  LeaderCounter(
      NamespaceKey namespace,
      PeriodLabel label,
      StateReader state,
      BooleanSupplier inTerm,
      Function<ReserveRange, CompletableFuture<Proposal>> proposer,
      Ticker ticker,
      long termBegunNanos) {
    this.namespace = namespace;
    this.label = label;
    this.state = state;
    this.inTerm = inTerm;
    this.proposer = proposer;
    this.ticker = ticker;
    this.ahead = new ReserveAhead(termBegunNanos, ticker.nanos());
  }

  void submit(CounterCall call) {
    List<Runnable> afterwards = new ArrayList<>(1);
    synchronized (this) {
      if (retired || queue.size() >= QUEUED_MAX) {
        afterwards.add(call::decline);
      } else {
        if (call.request() instanceof Take take) {
          ahead.requested(take.count(), ticker.nanos());
        }
        queue.add(call);
        advance(afterwards);
      }
    }
    afterwards.forEach(Runnable::run);
  }

  /**
   * Stops serving for good if the line is idle, and returns whether it did.
   *
   * @param crowded whether it should even if that skips values, or forgets that the mark has moved
   */
  synchronized boolean retireIfIdle(boolean crowded) {
    long now = ticker.nanos();
    retired |=
        !reserving && ahead.isIdle(now) && (crowded || (held.count() == 0 && !ahead.isExact(now)));
    return retired;
  }

  /** Serves the queue as far as the range reaches, and reserves for the rest. */
  private void advance(List<Runnable> afterwards) {
    if (reserving || queue.isEmpty()) {
      return;
    }
    LineState line = state.read(view -> LineState.read(view, namespace, label));
    if (!inTerm.getAsBoolean()) {
      // The mark may be the end of a later leader's range, which a read must not report.
      while (!queue.isEmpty()) {
        afterwards.add(queue.remove()::decline);
      }
      return;
    }
    NamespaceRecord open = line.open();
    observeMark(line.mark());
    if (open == null || open.number() != heldNumber || open.generation() != heldGeneration) {
      drop();
    }
    queue.removeIf(call ->
        call.request() instanceof Take take
            && !line.isOpenAt(take.generation())
            && afterwards.add(call::decline));
    serve(queue.size(), line.replicatedMillis(), afterwards);
    if (open != null && !queue.isEmpty()) {
      reserve(open, afterwards);
    }
  }

  /** Drops the range unless it ends at the mark. */
  private void observeMark(long mark) {
    if (mark != held.end()) {
      if (held.end() != UNKNOWN.end()) {
        ahead.markMoved(ticker.nanos());
      }
      held = new IdRange(mark, mark, held.step());
    }
  }

  private void drop() {
    held = new IdRange(held.end(), held.end(), held.step());
  }

  /** Serves up to this many requests, and stops at one that the range is too short for. */
  private void serve(int requests, long replicatedMillis, List<Runnable> afterwards) {
    for (int i = 0; i < requests; i++) {
      CounterCall call = queue.element();
      IdRange range = held;
      switch (call.request()) {
        case Take take -> {
          if (take.count() > held.count()) {
            return;
          }
          range = new IdRange(held.first(), held.valueAt(take.count()), held.step());
          held = new IdRange(range.end(), held.end(), held.step());
        }
        case Release release -> {
          if (held.first() < release.limit()) {
            released = held.count() > 0 ? held : released;
            drop();
            ahead.markMoved(ticker.nanos());
          }
        }
        case Read _ -> range = released.end() == held.end() ? released : held;
      }
      queue.remove();
      CounterValues values = new CounterValues(range, replicatedMillis);
      afterwards.add(() -> call.serve(values));
    }
  }

  private void reserve(NamespaceRecord open, List<Runnable> afterwards) {
    long now = ticker.nanos();
    if (ahead.isExact(now)) {
      drop(); // Another move could keep the new range from extending it, again and again.
    }
    int requests = 0;
    long missing = -held.count();
    for (CounterCall call : queue) {
      missing += call.request() instanceof Take take ? take.count() : 0;
      requests++;
      if (missing > SequenceRule.RANGE_SIZE_MAX - Take.COUNT_MAX) {
        break;
      }
    }
    long left = state.read(view -> LineState.valuesLeft(view, open, held.end()));
    long sizeMax = Objects.requireNonNull(open.rule().sequence()).rangeSize().max();
    ReserveRange command =
        new ReserveRange(
            namespace.name(),
            open.generation(),
            label,
            missing,
            Math.max(missing, Math.min(missing + ahead.count(left - missing, now), sizeMax)),
            ((Take) queue.element().request()).period(),
            /* late= */ false,
            DocumentDetails.NONE);
    int covered = requests;
    reserving = true;
    afterwards.add(() -> {
      var _ = proposer.apply(command).thenAccept(proposal -> conclude(proposal, covered));
    });
  }

  /**
   * @param covered how many requests at the head of the queue it was proposed for
   */
  private void conclude(Proposal proposal, int covered) {
    List<Runnable> afterwards = new ArrayList<>();
    synchronized (this) {
      reserving = false;
      if (proposal instanceof Proposal.Decided(_, RangeReserved reserved, long replicatedMillis)) {
        IdRange range = reserved.range();
        observeMark(range.first());
        held = new IdRange(held.first(), range.end(), range.step());
        heldNumber = reserved.namespaceNumber();
        heldGeneration = reserved.generation();
        serve(covered, replicatedMillis, afterwards);
      } else {
        // The nodes propose for themselves now, and learn the reason from the log.
        held = UNKNOWN;
        for (int i = 0; i < covered; i++) {
          afterwards.add(queue.remove()::decline);
        }
      }
      advance(afterwards);
    }
    afterwards.forEach(Runnable::run);
  }
}
