package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Checks what the archive promises besides {@link Durable durability}:
 *
 * <ol>
 *   <li>in {@code async}, a fault of the store fails no request;
 *   <li>in {@code sync}, nodes don't keep reserving during an outage of the store;
 *   <li>a restore refuses an archive that is damaged or still growing;
 *   <li>a fenced cluster halts;
 *   <li>an exact restore leaves no gap in a gapless line.
 * </ol>
 */
public final class Archived implements Checker {

  // The details that faults record for the first four.
  public static final String MODE = "mode";
  public static final String BURNED = "burned";
  public static final String REFUSED = "refused";
  public static final String HALTED = "halted";

  private final Verdict.Findings findings = new Verdict.Findings("archive");

  /** The processes whose current request began during a fault in {@code async}. */
  private final Set<Integer> mustSucceed = new HashSet<>();

  private String fault = "";
  private boolean async;
  private long asyncRequests;

  @Override
  public String name() {
    return "archive";
  }

  @Override
  public void observe(Operation operation) {
    switch (operation.f()) {
      case "fault" -> mustSucceed.clear();
      case "wounded" -> injected(operation.value());
      case "recovered", "lost" -> async = false;
      case "audit" -> audit(operation.value());
      default -> request(operation);
    }
  }

  private void injected(JsonNode details) {
    fault = details.path("name").asString();
    async = details.path(MODE).asString().equals("async");
    if (details.path(BURNED).asLong() > 0) {
      findings.violation(
          "%s: nodes keep burning values, %d in a few seconds"
              .formatted(fault, details.path(BURNED).asLong()));
    }
    if (!details.path(REFUSED).asBoolean(true)) {
      findings.violation(fault + ": the restore wrote a file instead of refusing");
    }
    if (!details.path(HALTED).asBoolean(true)) {
      findings.violation(fault + ": the fenced cluster did not halt");
    }
  }

  private void request(Operation operation) {
    if (operation.type() == Operation.Type.INVOKE) {
      if (async) {
        mustSucceed.add(operation.process());
      }
    } else if (mustSucceed.remove(operation.process())) {
      asyncRequests++;
      if (operation.error() != null && !isProvoked(operation.error())) {
        findings.violation(
            "%s: operation %d failed on %s: %s"
                .formatted(fault, operation.index(), operation.node(), operation.error()));
      }
    }
  }

  /** Workloads cause errors on purpose: they commit voided transactions, and exhaust a pool. */
  private static boolean isProvoked(String error) {
    return error.startsWith("4") || error.endsWith("workers_exhausted");
  }

  private void audit(JsonNode audit) {
    String namespace = audit.path("namespace").asString();
    // Imports leave unexplained gaps in the other namespaces.
    boolean unexplained =
        namespace.equals(Register.INVOICES) && audit.path("unexplained").asLong() > 0;
    if (unexplained || audit.path("gaps").findValuesAsString("cause").contains("restored")) {
      findings.violation(
          "%s has gaps that no client caused: %s".formatted(namespace, audit.path("gaps")));
    }
  }

  @Override
  public Verdict verdict() {
    findings.figure("requests_in_async_faults", asyncRequests);
    return findings.verdict();
  }
}
