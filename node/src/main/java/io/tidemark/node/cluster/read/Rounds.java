package io.tidemark.node.cluster.read;

import io.tidemark.clock.Ticker;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.log.counter.CounterCall;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.service.request.BargingLock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Groups the calls that need the leader to be confirmed. A round that began before a call can't
 * serve it, so the calls that arrive during a round share the next one. That starts when a round
 * ends or turns out to be slow. Thread-safe; never blocks.
 */
public final class Rounds<C> {

  /** The most counter requests in a round. */
  public static final int CALLS_MAX = 1_024;

  /** The most rounds that overlap. */
  public static final int RUNNING_MAX = 32;

  /** Rounds between nearby nodes end sooner, so only distant or overloaded nodes overlap them. */
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private static final ReadPoint TIMED_OUT =
      new ReadPoint.Unreachable("no majority responded in time, or the node is still catching up");

  private final Function<List<C>, CompletableFuture<?>> round;
  private final int callsMax;
  private final int runningMax;
  private final Ticker ticker;
  private final BargingLock lock = new BargingLock();
  private final ArrayDeque<C> waiting = new ArrayDeque<>();
  private int running;
  private long startedNanos;

  private Rounds(
      Function<List<C>, CompletableFuture<?>> round, int callsMax, int runningMax, Ticker ticker) {
    this.round = round;
    this.callsMax = callsMax;
    this.runningMax = runningMax;
    this.ticker = ticker;
  }

  /**
   * Groups a node's requests for all counters.
   *
   * @param round sends a group, and sees to it that each call gets a response. It completes within
   *     a bounded time, and doesn't wait for the calls that need a reservation
   */
  public static OrderedCounters ofCounters(
      Function<List<CounterCall>, CompletableFuture<?>> round, Ticker ticker) {
    Rounds<CounterCall> rounds = new Rounds<>(round, CALLS_MAX, RUNNING_MAX, ticker);
    return request -> {
      CounterCall call = new CounterCall(request);
      rounds.add(call);
      return call.response();
    };
  }

  /**
   * Groups linearizable reads. Each takes a timeout in milliseconds.
   *
   * @param round completes normally, within a bounded time
   */
  public static LongFunction<CompletableFuture<ReadPoint>> ofReads(
      Supplier<CompletableFuture<ReadPoint>> round, int runningMax, Ticker ticker) {
    Rounds<CompletableFuture<ReadPoint>> rounds =
        new Rounds<>(
            reads -> round.get().thenAccept(point -> reads.forEach(read -> read.complete(point))),
            Integer.MAX_VALUE,
            runningMax,
            ticker);
    Executor onceSlow =
        CompletableFuture.delayedExecutor(
            SLOW_NANOS, TimeUnit.NANOSECONDS, Thread::startVirtualThread);
    return timeoutMillis -> {
      CompletableFuture<ReadPoint> read = new CompletableFuture<>();
      if (rounds.add(read)) {
        // A read's round includes catching up, and no later read may come to find it slow.
        onceSlow.execute(rounds::startIfDue);
      }
      return read.completeOnTimeout(TIMED_OUT, timeoutMillis, TimeUnit.MILLISECONDS);
    };
  }

  /** Returns whether the call is the first that waits for the next round. */
  private boolean add(C call) {
    boolean first;
    try (var _ = lock.hold()) {
      first = waiting.isEmpty();
      waiting.add(call);
    }
    return !startIfDue() && first;
  }

  private boolean startIfDue() {
    List<C> group = new ArrayList<>();
    try (var _ = lock.hold()) {
      long now = ticker.nanos();
      boolean due = running == 0 || (running < runningMax && now - startedNanos >= SLOW_NANOS);
      if (waiting.isEmpty() || !due) {
        return false;
      }
      while (!waiting.isEmpty() && group.size() < callsMax) {
        group.add(waiting.remove());
      }
      running++;
      startedNanos = now;
    }
    var _ = round.apply(group).whenComplete((_, _) -> ended());
    return true;
  }

  private void ended() {
    try (var _ = lock.hold()) {
      running--;
    }
    startIfDue();
  }
}
