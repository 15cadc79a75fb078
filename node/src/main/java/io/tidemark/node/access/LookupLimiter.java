package io.tidemark.node.access;

import io.tidemark.clock.Ticker;

/**
 * Limits the rate of quorum reads for unknown credentials, so that a client that makes up secrets
 * can't overload the leader. It is no pool of {@code LoadControl}: it limits a rate, before any
 * tenant is known. Thread-safe.
 */
final class LookupLimiter {

  /** On a member, a lookup is needed only for a key that is brand new or no longer valid. */
  static final int MEMBER_PER_SECOND_MAX = 50;

  /** An issuer looks up every key on first use, and concurrent lookups share one poll. */
  static final int ISSUER_PER_SECOND_MAX = 5_000;

  private static final long SECOND_NANOS = 1_000_000_000;

  private final int perSecondMax;
  private final Ticker ticker;
  private long secondBeganNanos;
  private int lookups;

  LookupLimiter(int perSecondMax, Ticker ticker) {
    this.perSecondMax = perSecondMax;
    this.ticker = ticker;
    this.secondBeganNanos = ticker.nanos();
  }

  /** Returns whether another read is allowed now, and counts it. */
  synchronized boolean take() {
    long now = ticker.nanos();
    if (now - secondBeganNanos >= SECOND_NANOS) {
      secondBeganNanos = now;
      lookups = 0;
    }
    return ++lookups <= perSecondMax;
  }
}
