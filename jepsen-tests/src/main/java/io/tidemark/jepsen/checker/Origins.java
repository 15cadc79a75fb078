package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import tools.jackson.databind.JsonNode;

/**
 * Checks the origin that a node reports for an ID: the range must contain the ID and name the node
 * that issued it.
 */
public final class Origins implements Checker {
  private final Verdict.Findings findings = new Verdict.Findings("origins");
  private long reported;
  private long forgotten;

  @Override
  public String name() {
    return "origins";
  }

  @Override
  public void observe(Operation operation) {
    if (!operation.f().equals("decode") || operation.type() != Operation.Type.OK) {
      return;
    }
    JsonNode response = operation.value();
    if (!response.path("first").isString()) {
      forgotten++; // The registry keeps the latest ranges only.
      return;
    }
    reported++;
    long id = response.path("id").asLong();
    if (id < response.path("first").asLong() || id >= response.path("end").asLong()) {
      findings.violation(
          "operation %d: %d is not within %s".formatted(operation.index(), id, response));
    }
    String issuer = response.path("issued_by").asString();
    // An issuer's incarnation is deleted when it stops.
    boolean deleted =
        !response.path("node").isString() && issuer.startsWith(Operation.ISSUER_PREFIX);
    if (!deleted && !response.path("node").asString().equals(issuer)) {
      findings.violation(
          "operation %d: %d was issued by %s, but %s reports %s as its issuer"
              .formatted(operation.index(), id, issuer, operation.node(), response.path("node")));
    }
  }

  @Override
  public Verdict verdict() {
    findings.figure("told", reported);
    findings.figure("forgotten", forgotten);
    if (reported == 0) {
      findings.unknown("no origin was reported");
    }
    return findings.verdict();
  }
}
