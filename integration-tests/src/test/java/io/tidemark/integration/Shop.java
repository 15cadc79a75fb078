package io.tidemark.integration;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Takes a few orders a second, one after the other. Each request is repeated, through the next
 * node, until it succeeds, as {@code docs/guides/transactions.md} allows. So each order gets two
 * invoice numbers, one by its name and one by a transaction, whoever is killed.
 */
final class Shop implements AutoCloseable {

  /** Each branch has a sequence without gaps, and one that nodes issue from memory. */
  static final List<String> INVOICES = List.of("invoices-a", "invoices-b", "invoices-c");

  static final List<String> TICKETS = List.of("tickets-a", "tickets-b", "tickets-c");

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final List<RealNode> nodes;
  private final AtomicLong orders = new AtomicLong();
  private final List<String> refusals = new CopyOnWriteArrayList<>();
  private final Thread thread;
  private volatile boolean open = true;

  Shop(List<RealNode> nodes) {
    this.nodes = nodes;
    this.thread = Thread.ofVirtual().name("shop").start(this::run);
  }

  /** How an order is called in events. */
  static String name(long order) {
    return "order-" + order;
  }

  /** How many orders are done. */
  long orders() {
    return orders.get();
  }

  /** Answers that say that a request was wrong. */
  List<String> refusals() {
    return refusals;
  }

  private void run() {
    while (open) {
      take(orders.get() + 1);
      orders.incrementAndGet();
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private void take(long order) {
    String name = name(order);
    String invoices = INVOICES.get((int) (order % INVOICES.size()));
    String tickets = TICKETS.get((int) (order % TICKETS.size()));
    String rule = "{\"kind\":\"sequence\",\"mode\":\"%s\",\"description\":\"up to %s\"}";
    ask("PUT", "/v1/namespaces/" + invoices, rule.formatted("gapless", name));
    ask("PUT", "/v1/namespaces/" + tickets, rule.formatted("range", name));
    ask("POST", "/generate", "{\"namespace\":\"%s\",\"ref\":\"%s\"}".formatted(invoices, name));
    ask("POST", "/generate", "{\"namespace\":\"%s\",\"count\":100}".formatted(tickets));
    ask(
        "PUT",
        "/v1/transactions/" + name,
        "{\"reserve\":[{\"namespace\":\"%s\"},{\"namespace\":\"%s\"}]}"
            .formatted(invoices, tickets));
    ask("POST", "/v1/transactions/%s/commit".formatted(name), null);
  }

  private void ask(String method, String path, @Nullable String body) {
    int asked = 0;
    while (!Thread.currentThread().isInterrupted()
        && !isDone(nodes.get(asked++ % nodes.size()), method, path, body)) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private boolean isDone(RealNode node, String method, String path, @Nullable String body) {
    try {
      Answer answer = node.tryCall(method, path, Map.of(), body);
      if (!answer.ok() && answer.status() != 503) {
        refusals.add("%s %s %s: %s".formatted(method, path, body, answer));
        return true;
      }
      return answer.ok();
    } catch (IOException e) {
      return false; // The next node may answer.
    }
  }

  /** Ends with the order that it is at. */
  @Override
  public void close() {
    open = false;
    try {
      if (!thread.join(RealCluster.PATIENCE)) {
        thread.interrupt();
        throw new AssertionError("%s is not done".formatted(name(orders() + 1)));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
