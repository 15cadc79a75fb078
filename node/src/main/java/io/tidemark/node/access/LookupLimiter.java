package io.tidemark.node.access;

import java.util.function.LongSupplier;

/**
 * Limits the rate of quorum reads for unknown credentials, so that a client that makes up secrets
 * can't overload the leader. Thread-safe.
 */
final class LookupLimiter {

  private static final int PER_SECOND_MAX = 50;
  private static final long SECOND_NANOS = 1_000_000_000;

  private final LongSupplier nanos;
  private long secondBeganNanos;
  private int lookups;

  LookupLimiter(LongSupplier nanos) {
    this.nanos = nanos;
    this.secondBeganNanos = nanos.getAsLong();
  }

  /** Returns whether another read is allowed now, and counts it. */
  synchronized boolean take() {
    long now = nanos.getAsLong();
    if (now - secondBeganNanos >= SECOND_NANOS) {
      secondBeganNanos = now;
      lookups = 0;
    }
    return ++lookups <= PER_SECOND_MAX;
  }
}
