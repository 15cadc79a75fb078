package io.tidemark.node.issuer.feed;

import io.tidemark.clock.Ticker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** How far the issuers that watch this voter have applied its changes. Thread-safe. */
final class Acknowledgements {
  /** A running issuer renews its watch every second. */
  private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  private final Ticker ticker;
  private final Map<Long, Acknowledged> byIncarnation = new HashMap<>();
  private final Set<Wait> waits = ConcurrentHashMap.newKeySet();
  private long sweptNanos;

  private record Acknowledged(long index, long atNanos) {}

  private record Wait(long index, CompletableFuture<Boolean> done) {}

  Acknowledgements(Ticker ticker) {
    this.ticker = ticker;
    this.sweptNanos = ticker.nanos();
  }

  void add(long incarnation, long index) {
    synchronized (this) {
      long now = ticker.nanos();
      byIncarnation.put(incarnation, new Acknowledged(index, now));
      if (now - sweptNanos >= SILENCE_NANOS_MAX) {
        removeSilent();
      }
    }
    waits.forEach(this::check);
  }

  /** Waits for all watching issuers, and returns those that have applied the index by then. */
  CompletableFuture<List<Long>> await(long index, long waitMillis) {
    Wait wait = new Wait(index, new CompletableFuture<>());
    waits.add(wait);
    removeSilent();
    check(wait);
    return wait.done()
        .completeOnTimeout(false, waitMillis, TimeUnit.MILLISECONDS)
        .thenApply(_ -> {
          waits.remove(wait);
          return reached(index);
        });
  }

  private void check(Wait wait) {
    if (haveAllReached(wait.index())) {
      wait.done().complete(true);
    }
  }

  private synchronized boolean haveAllReached(long index) {
    return byIncarnation.values().stream().allMatch(last -> last.index() >= index);
  }

  private synchronized List<Long> reached(long index) {
    return byIncarnation.entrySet().stream()
        .filter(last -> last.getValue().index() >= index)
        .map(Map.Entry::getKey)
        .toList();
  }

  private synchronized void removeSilent() {
    sweptNanos = ticker.nanos();
    byIncarnation.values().removeIf(last -> sweptNanos - last.atNanos() >= SILENCE_NANOS_MAX);
  }
}
