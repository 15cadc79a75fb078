package io.tidemark.tools.bench;

import io.tidemark.clock.Ticker;
import java.util.concurrent.atomic.AtomicLong;

/** The send times of requests. Thread-safe. */
final class BenchSchedule {
  /** Returned instead of a time when the schedule has ended. */
  static final long END = Long.MIN_VALUE;

  private final Ticker ticker;
  private final long startNanos;
  private final long lengthNanos;
  private final double rate;
  private final AtomicLong next = new AtomicLong();

  /**
   * Creates a schedule that starts now.
   *
   * @param rate requests per second, or 0 to send without delay
   */
  BenchSchedule(Ticker ticker, long lengthNanos, double rate) {
    this.ticker = ticker;
    this.startNanos = ticker.nanos();
    this.lengthNanos = lengthNanos;
    this.rate = rate;
  }

  long startNanos() {
    return startNanos;
  }

  /**
   * Returns the send time of the next request. At a fixed rate it doesn't depend on earlier
   * responses, so time spent behind a slow response is measured as latency.
   */
  long nextNanos() {
    long elapsed =
        rate > 0 ? (long) (next.getAndIncrement() * (1e9 / rate)) : ticker.nanos() - startNanos;
    return elapsed < lengthNanos ? startNanos + elapsed : END;
  }
}
