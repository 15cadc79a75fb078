package io.tidemark.node.log.counter;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The counters that this member serves while it leads. No range outlives its term, because another
 * leader may have reported the mark as the next value. Thread-safe; never blocks.
 */
public final class LeaderCounters {

  /** The most lines in memory. Each takes a few hundred bytes. */
  private static final int LINES_MAX = 100_000;

  private final StateReader state;
  private final LongSupplier ownTerm;
  private final Ticker ticker;
  private final AtomicReference<Term> current = new AtomicReference<>(new Term(-1));
  private volatile @Nullable Proposer proposer;
  private volatile ObjLongConsumer<SkipCause> skips = (_, _) -> {};

  private record Line(NamespaceKey namespace, PeriodLabel label) {}

  private record Term(long number, ConcurrentHashMap<Line, LeaderCounter> lines) {
    Term(long number) {
      this(number, new ConcurrentHashMap<>());
    }
  }

  /**
   * @param ownTerm the latest term that this member knows
   */
  public LeaderCounters(StateReader state, LongSupplier ownTerm, Ticker ticker) {
    this.ownTerm = ownTerm;
    this.state = state;
    this.ticker = ticker;
  }

  /** Allows reservations, once the process is registered. */
  public void reserveWith(Proposer registered) {
    proposer = registered;
  }

  /** Reports the values that are never issued from now on. The listener must not block. */
  public void reportSkipsTo(ObjLongConsumer<SkipCause> listener) {
    skips = listener;
  }

  /**
   * Serves or declines each call, at once or after a reservation. After the calls arrived, a
   * majority must have confirmed that this member leads in this term, and the member must have
   * applied its commit index.
   */
  public void serve(long term, List<CounterCall> calls) {
    Term now = enter(term);
    for (CounterCall call : calls) {
      if (now.number() == term) {
        serve(now, call);
      } else {
        call.decline(CounterReason.NO_LEADER);
      }
    }
  }

  /** Forgets idle lines, and those of earlier terms than this one. Call it every few seconds. */
  public void sweep(long term) {
    ConcurrentHashMap<Line, LeaderCounter> lines = enter(term).lines();
    lines.values().removeIf(counter -> counter.retireIfIdle(lines.size() > LINES_MAX / 2));
  }

  private Term enter(long term) {
    return current.updateAndGet(known -> known.number() >= term ? known : new Term(term));
  }

  private void serve(Term term, CounterCall call) {
    Line line = new Line(call.request().namespace(), call.request().label());
    LeaderCounter counter =
        term.lines().size() < LINES_MAX
            ? term.lines().computeIfAbsent(line, _ -> create(term, line))
            : term.lines().get(line);
    if (counter != null) {
      counter.submit(call);
    } else if (call.request() instanceof CounterRequest.Take) {
      call.decline(CounterReason.OVERLOAD);
    } else {
      create(term, line).submit(call); // A line that isn't in memory holds nothing.
    }
  }

  private LeaderCounter create(Term term, Line line) {
    return new LeaderCounter(
        line.namespace(),
        line.label(),
        state,
        () -> ownTerm.getAsLong() == term.number(),
        command -> {
          Proposer registered = proposer;
          return registered == null
              ? CompletableFuture.completedFuture(new Proposal.Refused("the node is starting"))
              : registered.propose(command, RequestContext.ofNode(line.namespace().tenant()));
        },
        (cause, values) -> skips.accept(cause, values),
        ticker);
  }
}
