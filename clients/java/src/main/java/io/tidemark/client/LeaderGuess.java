package io.tidemark.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Looks for the leader, which serves a durable request without forwarding it. Thread-safe. */
final class LeaderGuess {
  static final String HEADER = "Tidemark-Leader";

  /** A wrong guess is skipped for this multiple of its duration, so that timeouts stay rare. */
  private static final long SKIP_FACTOR = 1_000;

  private static final long SKIP_NANOS_MIN = TimeUnit.MINUTES.toNanos(1);
  private static final long SKIP_NANOS_MAX = TimeUnit.HOURS.toNanos(1);

  private final List<Node> nodes;
  private final Map<Node, Long> skipUntilNanos = new HashMap<>();
  private @Nullable Node guess;

  LeaderGuess(List<Node> nodes) {
    this.nodes = nodes;
  }

  synchronized @Nullable Node node() {
    return guess;
  }

  /** Records an attempt. {@code leads} is the header's value; empty if absent or on a failure. */
  synchronized void observe(Node node, String leads, long startNanos) {
    if (leads.equals("true")) {
      return;
    }
    long now = System.nanoTime();
    long skip = Math.clamp(SKIP_FACTOR * (now - startNanos), SKIP_NANOS_MIN, SKIP_NANOS_MAX);
    skipUntilNanos.merge(node, now + skip, (one, other) -> one - other > 0 ? one : other);
    if (guess == null || guess.equals(node)) {
      guess = leads.equals("false") ? after(node, now) : null;
    }
  }

  private @Nullable Node after(Node node, long nowNanos) {
    for (int i = 1; i < nodes.size(); i++) {
      Node next = nodes.get((nodes.indexOf(node) + i) % nodes.size());
      if (!next.isDown() && nowNanos - skipUntilNanos.getOrDefault(next, nowNanos) >= 0) {
        return next;
      }
    }
    return null;
  }
}
