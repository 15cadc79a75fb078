package io.tidemark.node.log;

import io.tidemark.clock.Ticker;
import java.util.concurrent.atomic.AtomicLong;

/** A monotonic clock that moves only when the test advances it. */
public final class TestingTicker implements Ticker {

  // Starts close to overflow, because a monotonic clock may have any origin.
  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 10_000_000_000L);

  @Override
  public long nanos() {
    return nanos.get();
  }

  /** Advances the clock. */
  public void advanceMillis(long millis) {
    nanos.addAndGet(millis * 1_000_000);
  }
}
