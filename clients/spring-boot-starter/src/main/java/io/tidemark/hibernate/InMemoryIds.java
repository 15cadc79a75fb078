package io.tidemark.hibernate;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Replaces the client in the setting {@link TidemarkId#CLIENT} for tests without a cluster. Its IDs
 * ignore the namespace's format and repeat in every run, so never use it with real data.
 */
public final class InMemoryIds {

  /** Above the IDs of typical fixtures, and small enough for an {@code Integer}. */
  private static final long FIRST = 1_000_000_001;

  private final AtomicLong next = new AtomicLong(FIRST);

  String next(Class<?> type) {
    return type == UUID.class
        ? UUID.randomUUID().toString()
        : Long.toString(next.getAndIncrement());
  }
}
