package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that whatever a response has shown, to a write or to a read, keeps its ID, shares it with
 * nothing else, and is still there at the end.
 */
public final class Durable implements Checker {

  /** Creates or looks up a receipt during the run. */
  public static final String SEE = "see";

  /** Looks up a receipt at the end. */
  public static final String RECALL = "recall";

  private final Verdict.Findings findings = new Verdict.Findings("durable");
  private final Map<String, String> ids = new HashMap<>();
  private final Map<String, String> owners = new HashMap<>();
  private final Set<String> recalled = new HashSet<>();

  @Override
  public String name() {
    return "durable";
  }

  @Override
  public void observe(Operation operation) {
    boolean recall = operation.f().equals(RECALL);
    String receipt = operation.value().path("receipt").asString();
    if (operation.type() == Operation.Type.OK && (recall || operation.f().equals(SEE))) {
      shown(operation, receipt, operation.value().path("id").asString());
      if (recall) {
        recalled.add(receipt);
      }
    } else if (recall && String.valueOf(operation.error()).startsWith("4")) {
      violation(
          operation,
          "%s had %s, but is lost: %s".formatted(receipt, ids.get(receipt), operation.error()));
    }
  }

  private void shown(Operation operation, String receipt, String id) {
    String before = ids.putIfAbsent(receipt, id);
    if (before != null && !before.equals(id)) {
      violation(operation, "%s has %s, but had %s".formatted(receipt, id, before));
    }
    String owner = owners.putIfAbsent(id, receipt);
    if (owner != null && !owner.equals(receipt)) {
      violation(operation, "%s belongs to %s and to %s".formatted(id, owner, receipt));
    }
  }

  private void violation(Operation operation, String what) {
    findings.violation("operation %d: %s".formatted(operation.index(), what));
  }

  @Override
  public Verdict verdict() {
    recalled.stream()
        .collect(
            Collectors.groupingBy(name -> name.replaceFirst("-\\d+$", ""), Collectors.counting()))
        .forEach((kind, count) -> findings.figure("recalled." + kind, count));
    if (ids.isEmpty() || recalled.size() < ids.size()) {
      findings.unknown(
          "%d of %d receipts were looked up at the end".formatted(recalled.size(), ids.size()));
    }
    return findings.verdict();
  }
}
