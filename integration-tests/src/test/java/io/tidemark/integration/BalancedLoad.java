package io.tidemark.integration;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Clients that repeat a request as {@code docs/reference/errors.md} allows: after 503 or a lost
 * connection, the next node is asked at once, and each node once. A request has failed if none
 * served it, or if one answered anything else, such as that a key is wrong. Every ID must be new,
 * and a {@code monotonic} one larger than all that any client had received before requesting it.
 */
final class BalancedLoad implements AutoCloseable {

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
  private static final long CALM_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int KEPT_MAX = 20;

  private final List<RealNode> nodes;
  private final long pauseNanos;
  private final Map<IdKind, IdSet> ids = new EnumMap<>(IdKind.class);
  private final List<Thread> clients = new ArrayList<>();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final List<String> wrong = new CopyOnWriteArrayList<>();
  private final AtomicLong served = new AtomicLong();
  private final AtomicLong largestMonotonic = new AtomicLong(-1);
  private volatile Map<String, String> headers = Map.of();
  private volatile boolean stopping;

  BalancedLoad(List<RealNode> nodes, IdKind... kinds) {
    this(nodes, PAUSE_NANOS, kinds);
  }

  /**
   * Clients of every kind that ask some ten times a second each, and leave the machine to others.
   */
  static BalancedLoad calm(List<RealNode> nodes) {
    return new BalancedLoad(nodes, CALM_PAUSE_NANOS, IdKind.values());
  }

  BalancedLoad(List<RealNode> nodes, long pauseNanos, IdKind... kinds) {
    this.pauseNanos = pauseNanos;
    this.nodes = List.copyOf(nodes);
    for (IdKind kind : kinds) {
      ids.put(kind, new IdSet());
    }
    for (int first = 0; first < nodes.size(); first++) {
      int from = first;
      ids.forEach((kind, seen) ->
          clients.add(Thread.ofVirtual().name("balanced").start(() -> run(kind, seen, from))));
    }
  }

  /** From now on all clients show a key. */
  void show(String key) {
    headers = RealNode.showing(key);
  }

  private void run(IdKind kind, IdSet seen, int from) {
    while (!stopping) {
      long largestBefore = largestMonotonic.get();
      String id = request(kind, from);
      if (id != null) {
        take(kind, seen, id, largestBefore);
      }
      LockSupport.parkNanos(pauseNanos);
    }
  }

  private @Nullable String request(IdKind kind, int from) {
    List<String> reasons = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      RealNode node = nodes.get((from + i) % nodes.size());
      try {
        Answer answer = node.tryCall("POST", "/generate", headers, kind.one());
        if (answer.ok()) {
          return answer.json().path("id").asString();
        }
        reasons.add("%s: %s".formatted(node, answer));
        if (answer.status() != 503) {
          break;
        }
      } catch (IOException e) {
        reasons.add("%s: %s".formatted(node, e));
      }
    }
    keep(failures, "%s %s %s".formatted(Instant.now(), kind, reasons));
    return null;
  }

  private void take(IdKind kind, IdSet seen, String id, long largestBefore) {
    served.incrementAndGet();
    IdKind.Bits bits = kind.bits(id);
    if (!seen.add(bits.high(), bits.low())) {
      keep(wrong, "%s %s came twice".formatted(kind, id));
    }
    if (kind == IdKind.MONOTONIC) {
      if (bits.low() <= largestBefore) {
        keep(wrong, "%s %s came after %d".formatted(kind, id, largestBefore));
      }
      largestMonotonic.accumulateAndGet(bits.low(), Math::max);
    }
  }

  private static void keep(List<String> list, String line) {
    if (list.size() < KEPT_MAX) {
      list.add(line);
    }
  }

  /** How many requests were served. */
  long served() {
    return served.get();
  }

  /** The first of the requests that failed. */
  List<String> failures() {
    return failures;
  }

  /** The first of the IDs that came twice, or in the wrong order. */
  List<String> wrong() {
    return wrong;
  }

  @Override
  public void close() {
    stop();
  }

  /** Ends; what was counted stays. */
  void stop() {
    stopping = true;
    for (Thread client : clients) {
      try {
        client.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
