package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that every step of an aborted order is compensated, in reverse order, and that no step of
 * a committed order is.
 */
public final class Undone implements Checker {
  /** Allows for an order expiring, a leader dying during a call, and a few rejected deliveries. */
  private static final long PATIENCE_NANOS = 300_000_000_000L;

  /** The known state of an order. */
  private static final class Order {
    final int steps;
    final long nanos;
    final Set<Integer> undone = new HashSet<>();
    boolean committed;
    boolean markUnknown;

    Order(int steps, long nanos) {
      this.steps = steps;
      this.nanos = nanos;
    }
  }

  private final Map<String, Order> orders = new HashMap<>();
  private final Verdict.Findings findings = new Verdict.Findings("undone");
  private long calls;
  private long lastNanos;

  @Override
  public String name() {
    return "undone";
  }

  @Override
  public void observe(Operation operation) {
    lastNanos = operation.nanos();
    String id = operation.value().path("order").asString();
    switch (operation.f()) {
      case "open-order" -> {
        if (operation.type() == Operation.Type.INVOKE) {
          orders.putIfAbsent(
              id, new Order(operation.value().path("steps").asInt(), operation.nanos()));
        }
        if (operation.type() != Operation.Type.OK) {
          markUnknown(id, operation.type() != Operation.Type.INVOKE);
        }
      }
      case "commit-order" -> {
        Order order = orders.get(id);
        if (order != null && operation.type() == Operation.Type.OK) {
          order.committed = true;
          checkCommitted(id, order);
        }
        markUnknown(id, operation.type() == Operation.Type.INFO);
      }
      case "undo" -> undo(id, operation);
      default -> {}
    }
  }

  /** Records that the outcome of opening or committing the order is unknown. */
  private void markUnknown(String id, boolean now) {
    Order order = orders.get(id);
    if (order != null && now) {
      order.markUnknown = true;
    }
  }

  private void undo(String id, Operation operation) {
    Order order = orders.get(id);
    calls++;
    if (order == null) {
      findings.violation("a step of %s was undone, but the order was never opened".formatted(id));
      return;
    }
    int step = operation.value().path("step").asInt();
    for (int later = step + 1; later <= order.steps; later++) {
      if (!order.undone.contains(later)) {
        findings.violation(
            "step %d of %s was compensated before step %d".formatted(step, id, later));
      }
    }
    if (operation.value().path("done").asBoolean()) {
      order.undone.add(step);
    }
    checkCommitted(id, order);
  }

  private void checkCommitted(String id, Order order) {
    if (order.committed && !order.undone.isEmpty()) {
      findings.violation("%s was committed and undone".formatted(id));
    }
  }

  @Override
  public Verdict verdict() {
    long checked = 0;
    for (Map.Entry<String, Order> entry : orders.entrySet()) {
      Order order = entry.getValue();
      if (!order.committed && !order.markUnknown && lastNanos - order.nanos > PATIENCE_NANOS) {
        checked++;
        if (order.undone.size() < order.steps) {
          findings.violation(
              "%s was aborted, and only its steps %s were undone, of %d"
                  .formatted(entry.getKey(), order.undone, order.steps));
        }
      }
    }
    findings.figure("orders", orders.size());
    findings.figure("calls", calls);
    findings.figure("judged", checked);
    if (calls == 0) {
      findings.unknown("nothing was undone");
    }
    return findings.verdict();
  }
}
