package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;

/** Checks that the harness completed its plan. Otherwise a run could pass by doing less. */
public final class Harness implements Checker {
  private final Verdict.Findings findings = new Verdict.Findings("harness");
  private boolean begun;

  @Override
  public String name() {
    return "harness";
  }

  @Override
  public void observe(Operation operation) {
    begun |= operation.f().equals("begin");
    if (operation.f().equals("broken")) {
      findings.violation(operation.value().path("why").asString());
    }
  }

  @Override
  public Verdict verdict() {
    if (!begun) {
      findings.unknown("the run did not start");
    }
    return findings.verdict();
  }
}
