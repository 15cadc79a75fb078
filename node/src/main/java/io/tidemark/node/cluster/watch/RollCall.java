package io.tidemark.node.cluster.watch;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Calls every other member regularly, so that one that comes back without its data hears from this
 * cluster before it forms another. Raft's own requests don't suffice: followers send none to each
 * other, and leaders and candidates back off from a peer that stays down.
 *
 * <p>Called at short intervals, by one thread.
 */
public final class RollCall {

  /** From the start of a call that got a response to the next call. */
  static final long PRESENT_MILLIS = 1_000;

  /** From the start of a call that failed to the next call. It never grows. */
  static final long ABSENT_MILLIS = 200;

  private final Supplier<Map<NodeName, HostPort>> others;
  private final BiFunction<NodeName, HostPort, CompletableFuture<?>> call;
  private final Ticker ticker;
  private final Map<NodeName, Call> latest = new HashMap<>();

  private record Call(long sentNanos, CompletableFuture<?> response) {

    boolean isOver(long nowNanos) {
      long pauseMillis = response.isCompletedExceptionally() ? ABSENT_MILLIS : PRESENT_MILLIS;
      return response.isDone()
          && nowNanos - sentNanos >= TimeUnit.MILLISECONDS.toNanos(pauseMillis);
    }
  }

  /**
   * @param others the members except this node
   * @param call sends a request with a deadline; does not block
   */
  public RollCall(
      Supplier<Map<NodeName, HostPort>> others,
      BiFunction<NodeName, HostPort, CompletableFuture<?>> call,
      Ticker ticker) {
    this.others = others;
    this.call = call;
    this.ticker = ticker;
  }

  public void poll() {
    long now = ticker.nanos();
    Map<NodeName, HostPort> members = others.get();
    latest.keySet().retainAll(members.keySet());
    members.forEach((name, address) -> {
      Call before = latest.get(name);
      if (before == null || before.isOver(now)) {
        latest.put(name, new Call(now, call.apply(name, address)));
      }
    });
  }
}
