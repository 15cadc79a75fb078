package io.tidemark.node.issue.support;

import io.tidemark.clock.Ticker;
import io.tidemark.node.service.request.Problem;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A read lease on this node's applied state. While it is live, the node may rely on its namespace
 * rules, and so on the holdings reserved under them.
 *
 * <ol>
 *   <li>A linearizable read confirms the state. By then, the node has dropped every holding that
 *       was invalidated by a change committed before the read started.
 *   <li>A confirmation lasts {@code holdMillisMax} from before the read started, on a clock that
 *       keeps running while the machine is suspended. It expires only if there is no quorum.
 *   <li>It is renewed long before it expires, even without requests. Holdings therefore stay
 *       usable, and an idle sequence loses no values.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class Confirmation {

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final Executor VIRTUAL_THREADS =
      task -> {
        var _ = Thread.ofVirtual().name("tidemark-confirm").start(task);
      };

  private final LongFunction<@Nullable Problem> reads;
  private final Ticker ticker;
  private final long holdNanos;
  private final Executor renewals;
  private final AtomicBoolean renewing = new AtomicBoolean();
  private volatile long untilNanos;

  /**
   * Creates an unconfirmed instance.
   *
   * @param reads performs a blocking linearizable read with a deadline on the monotonic clock;
   *     returns null, or why it failed
   */
  public Confirmation(LongFunction<@Nullable Problem> reads, Ticker ticker, long holdMillisMax) {
    this(reads, ticker, holdMillisMax, VIRTUAL_THREADS);
  }

  /** Creates an unconfirmed instance whose background renewals block a thread of the executor. */
  public Confirmation(
      LongFunction<@Nullable Problem> reads, Ticker ticker, long holdMillisMax, Executor renewals) {
    this.renewals = renewals;
    this.reads = reads;
    this.ticker = ticker;
    this.holdNanos = holdMillisMax * NANOS_PER_MILLI;
    this.untilNanos = ticker.nanos();
  }

  /** Returns whether the applied state is confirmed. */
  public boolean isLive(long nowNanos) {
    return nowNanos - untilNanos < 0;
  }

  /**
   * Returns whether less than a tenth of the confirmation is left, so renewals have been failing.
   */
  public boolean endsSoon(long nowNanos) {
    return !isLive(nowNanos + holdNanos / 10);
  }

  /** Returns how long the confirmation still lasts, or 0 if it has expired. */
  public double remainingSeconds() {
    return Math.max(0, untilNanos - ticker.nanos()) / 1e9;
  }

  /**
   * Blocks until the state is confirmed, which it usually is already.
   *
   * @return null on success, or why it could not be confirmed
   */
  public @Nullable Problem await(long deadlineNanos) {
    return isLive(ticker.nanos()) ? null : renew(deadlineNanos);
  }

  /**
   * Renews the confirmation once a fifth of its duration has passed, so that three quarters remain
   * even if the renewal takes a while. Call it periodically; it never blocks.
   *
   * @param deadlineNanos when to give up; a later call may retry
   */
  public void keep(long deadlineNanos) {
    boolean due = ticker.nanos() - untilNanos >= -holdNanos / 5 * 4;
    if (due && renewing.compareAndSet(false, true)) {
      renewals.execute(() -> {
        try {
          renew(deadlineNanos);
        } finally {
          renewing.set(false);
        }
      });
    }
  }

  private @Nullable Problem renew(long deadlineNanos) {
    long startedNanos = ticker.nanos();
    Problem problem = reads.apply(deadlineNanos);
    if (problem == null) {
      confirmed(startedNanos + holdNanos);
    }
    return problem;
  }

  private synchronized void confirmed(long endNanos) {
    if (endNanos - untilNanos > 0) {
      untilNanos = endNanos;
    }
  }
}
