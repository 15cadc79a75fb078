package io.tidemark.node.cluster.counter;

import io.tidemark.clock.Ticker;
import io.tidemark.node.log.counter.CounterCall;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.CounterValues;
import io.tidemark.node.log.counter.OrderedCounters;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Groups a node's requests for all counters. Those that arrive during a round share the next one,
 * which starts when that round ends or turns out to be slow. Thread-safe.
 */
public final class CounterRounds implements OrderedCounters {

  /** The most requests in a round. */
  public static final int CALLS_MAX = 1_024;

  /** Rounds between nearby nodes end sooner, so only distant or overloaded nodes overlap them. */
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private static final int RUNNING_MAX = 32;

  private final Function<List<CounterCall>, CompletableFuture<?>> round;
  private final Ticker ticker;
  private final ArrayDeque<CounterCall> waiting = new ArrayDeque<>();
  private int running;
  private long startedNanos;

  /**
   * @param round sends a group, and sees to it that each call gets a response. It completes within
   *     a bounded time, and doesn't wait for the calls that need a reservation
   */
  public CounterRounds(Function<List<CounterCall>, CompletableFuture<?>> round, Ticker ticker) {
    this.round = round;
    this.ticker = ticker;
  }

  @Override
  public CompletableFuture<Optional<CounterValues>> submit(CounterRequest request) {
    CounterCall call = new CounterCall(request);
    synchronized (this) {
      waiting.add(call);
    }
    startIfDue();
    return call.response();
  }

  private void startIfDue() {
    List<CounterCall> group = new ArrayList<>();
    synchronized (this) {
      long now = ticker.nanos();
      boolean due = running == 0 || (running < RUNNING_MAX && now - startedNanos >= SLOW_NANOS);
      if (waiting.isEmpty() || !due) {
        return;
      }
      while (!waiting.isEmpty() && group.size() < CALLS_MAX) {
        group.add(waiting.remove());
      }
      running++;
      startedNanos = now;
    }
    var _ =
        round
            .apply(group)
            .whenComplete((_, _) -> {
              synchronized (this) {
                running--;
              }
              startIfDue();
            });
  }
}
