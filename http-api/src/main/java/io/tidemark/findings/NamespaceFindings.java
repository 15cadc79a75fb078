package io.tidemark.findings;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.node.namespace.Risk;
import io.tidemark.node.namespace.Risk.Cause;
import io.tidemark.node.namespace.RuleFix;
import io.tidemark.node.operate.StateReport;
import io.tidemark.node.service.request.Caller;
import java.util.List;

/** Describes the namespaces that need attention. */
final class NamespaceFindings {

  private static final String CHECK = "namespaces";

  /** Further namespaces with the same cause are only counted. */
  private static final int NAMED_MAX = 10;

  private NamespaceFindings() {}

  static void add(FindingList found, StateReport state, Caller caller) {
    if (state.refsHeld()) {
      found.add(
          Severity.WARNING,
          CHECK,
          null,
          "New refs, Idempotency-Keys and transactions are on hold after a restore",
          found.needingQuorum(
              "Import those that the backup lacks, or make sure that they won't be retried. Then"
                  + " end the hold",
              "tidemark namespace resume '*/*'"));
    }
    for (Cause cause : Cause.values()) {
      List<Risk> all = state.risks().stream().filter(risk -> risk.cause() == cause).toList();
      List<Risk> named =
          all.stream()
              .filter(risk -> maySeeName(caller, risk.namespace()))
              .limit(NAMED_MAX)
              .toList();
      for (Risk risk : named) {
        Subject subject = Subject.namespace(caller, risk.namespace(), risk.end().orElse(null));
        String name = risk.namespace().name().value();
        add(
            found,
            cause,
            subject,
            "Namespace %s%s is %s%s"
                .formatted(name, subject.ofTenant(), condition(cause), where(risk, caller)),
            advice(found, risk, caller, name + subject.tenantOption()));
      }
      int others = all.size() - named.size();
      if (others > 0) {
        add(
            found,
            cause,
            Subject.node(null),
            "%d %s%s %s"
                .formatted(
                    others,
                    named.isEmpty() ? "" : "more ",
                    others == 1 ? "namespace is" : "namespaces are",
                    condition(cause)),
            Remedy.run(
                named.size() == NAMED_MAX
                    ? "Fix those that are named, and then list the next"
                    : "For the names, use a key with the role monitor",
                "tidemark cluster findings"));
      }
    }
    found.otherwiseOk(CHECK, "No namespace is on hold or near its end");
  }

  private static void add(
      FindingList found, Cause cause, Subject subject, String message, Remedy remedy) {
    Severity severity = cause.blocks() ? Severity.CRITICAL : Severity.WARNING;
    switch (cause) {
      case HELD -> found.addAbout(subject, severity, Condition.HELD, message, remedy);
      case EXHAUSTED -> found.addAbout(subject, severity, Condition.EXHAUSTED, message, remedy);
      case FEW_VALUES -> found.addAbout(subject, severity, Condition.FEW_VALUES, message, remedy);
      case LAYOUT_ENDS -> found.addAbout(subject, severity, Condition.LAYOUT_ENDS, message, remedy);
      case RETENTION_SHORTENS, WEEK_YEAR ->
          found.addAbout(subject, severity, CHECK, message, remedy);
    }
  }

  /** Whoever monitors the cluster must know which namespace to report, in any tenant. */
  private static boolean maySeeName(Caller caller, NamespaceKey key) {
    return caller.monitorsAllTenants()
        || (key.tenant().equals(caller.tenant()) && caller.grants().allow(Permission.MONITOR, null))
        || mayRead(caller, key);
  }

  private static boolean mayRead(Caller caller, NamespaceKey key) {
    return caller.grants().isRoot()
        || (key.tenant().equals(caller.tenant()) && caller.may(Permission.READ, key.name()));
  }

  /** The name of a series is the tenant's data. */
  private static String where(Risk risk, Caller caller) {
    return risk.line().isEmpty() || !mayRead(caller, risk.namespace()) ? "" : " in " + risk.line();
  }

  private static String condition(Cause cause) {
    return switch (cause) {
      case HELD -> "on hold after a restore";
      case EXHAUSTED -> "out of values";
      case RETENTION_SHORTENS -> "about to lose documents to a shorter retention";
      case FEW_VALUES -> "running out of values";
      case LAYOUT_ENDS -> "running out of time bits";
      case WEEK_YEAR ->
          "using YYYY or YY without a week, which can print the wrong year around 1 January";
    };
  }

  private static Remedy advice(FindingList found, Risk risk, Caller caller, String target) {
    return switch (risk.cause()) {
      case HELD ->
          found.needingQuorum(
              "Import the documents that were issued after the backup, so that a retry gets its old"
                  + " number. Then state the last numbers",
              "tidemark namespace resume %s --after LAST_ID".formatted(target));
      case EXHAUSTED, FEW_VALUES, RETENTION_SHORTENS, WEEK_YEAR -> {
        RuleFix fix = risk.fix().orElseThrow();
        yield change(found, mayRead(caller, risk.namespace()) ? fix : fix.withoutValues(), target);
      }
      case LAYOUT_ENDS -> Remedy.of("Move its clients to a namespace with another layout");
    };
  }

  private static Remedy change(FindingList found, RuleFix fix, String target) {
    String advice = Diagnosis.capitalized(fix.advice());
    return fix.fields().isEmpty()
        ? Remedy.of(advice)
        : found.needingQuorum(
            advice, "tidemark namespace set %s %s".formatted(target, fix.arguments()));
  }
}
