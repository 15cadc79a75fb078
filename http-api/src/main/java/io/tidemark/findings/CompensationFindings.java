package io.tidemark.findings;

import io.tidemark.access.Permission;
import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.node.operate.StateReport;
import io.tidemark.node.register.compensation.CompensationService.Phase;
import io.tidemark.node.register.compensation.FailingCalls.FailingCall;
import io.tidemark.node.service.request.Caller;
import java.util.List;

/** Describes the compensations that are dead or keep failing. */
final class CompensationFindings {

  private static final String CHECK = "compensations";

  /** Further failing calls are only counted. One broken destination makes them all fail. */
  private static final int NAMED_MAX = 3;

  private CompensationFindings() {}

  static void add(FindingList found, StateReport state, Caller caller) {
    if (state.deadLetters() > 0) {
      found.addAbout(
          Subject.compensations(Phase.DEAD),
          Severity.WARNING,
          Condition.DEAD_LETTERS,
          "Dead letters, whose steps are not undone: " + state.deadLetters(),
          found.needingQuorum(
              "Fix the destination, and retry or dismiss each one. To find them",
              "tidemark saga list --state dead"));
    }
    List<FailingCall> named =
        state.failingCalls().stream()
            .filter(call -> mayRead(caller, call))
            .limit(NAMED_MAX)
            .toList();
    for (FailingCall call : named) {
      Subject subject = Subject.transaction(caller, call.key().tenant(), call.transaction());
      found.addAbout(
          subject,
          Severity.WARNING,
          CHECK,
          "A compensation of transaction %s%s keeps failing: its steps are not undone after %d calls"
              .formatted(call.transaction(), subject.ofTenant(), call.failures()),
          found.needingQuorum(
              "Read the last error, and fix the destination",
              "tidemark saga show " + call.key().id() + subject.tenantOption()));
    }
    int others = state.failingCalls().size() - named.size();
    if (others > 0) {
      found.addAbout(
          Subject.compensations(Phase.PENDING),
          Severity.WARNING,
          CHECK,
          "%d %s%s failing"
              .formatted(
                  others,
                  named.isEmpty() ? "" : "more ",
                  others == 1 ? "compensation keeps" : "compensations keep"),
          found.needingQuorum(
              "Read the errors with a reader's key of their tenant, and fix the destination",
              "tidemark saga list --failing"));
    }
    found.otherwiseOk(CHECK, "There are no dead letters, and no compensation keeps failing");
  }

  private static boolean mayRead(Caller caller, FailingCall call) {
    return caller.grants().isRoot()
        || (call.key().tenant().equals(caller.tenant())
            && caller.mayReach(call.scope(), Permission.READ));
  }
}
