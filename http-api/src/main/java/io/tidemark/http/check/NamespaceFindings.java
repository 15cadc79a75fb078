package io.tidemark.http.check;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.node.operate.StateReport.Cause;
import io.tidemark.node.operate.StateReport.Risk;
import io.tidemark.node.service.request.Caller;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Describes the namespaces that need attention. */
final class NamespaceFindings {

  private static final String CHECK = "namespaces";

  /** Further namespaces with the same cause are only counted. */
  private static final int NAMED_MAX = 10;

  private NamespaceFindings() {}

  static void add(FindingList found, List<Risk> risks, Caller caller) {
    for (Cause cause : Cause.values()) {
      Severity severity =
          cause == Cause.HELD || cause == Cause.EXHAUSTED ? Severity.CRITICAL : Severity.WARNING;
      List<Risk> all = risks.stream().filter(risk -> risk.cause() == cause).toList();
      List<Risk> named =
          all.stream().filter(risk -> mayRead(caller, risk.namespace())).limit(NAMED_MAX).toList();
      for (Risk risk : named) {
        String end =
            risk.end()
                .map(time -> "; expected end: " + time.truncatedTo(ChronoUnit.MINUTES))
                .orElse("");
        found.add(
            severity,
            CHECK,
            null,
            "Namespace %s is %s%s".formatted(name(caller, risk.namespace()), condition(cause), end),
            advice(cause));
      }
      int others = all.size() - named.size();
      if (others > 0) {
        found.add(
            severity,
            CHECK,
            null,
            "%d %s%s %s"
                .formatted(
                    others,
                    named.isEmpty() ? "" : "more ",
                    others == 1 ? "namespace is" : "namespaces are",
                    condition(cause)),
            advice(cause));
      }
    }
    found.otherwiseOk(CHECK, "No namespace is on hold or near its end");
  }

  private static boolean mayRead(Caller caller, NamespaceKey key) {
    return caller.grants().isRoot()
        || (key.tenant().equals(caller.tenant()) && caller.may(Permission.READ, key.name()));
  }

  private static String name(Caller caller, NamespaceKey key) {
    return key.tenant().equals(caller.tenant())
        ? key.name().value()
        : "%s of tenant %s".formatted(key.name(), key.tenant());
  }

  private static String condition(Cause cause) {
    return switch (cause) {
      case HELD -> "on hold after a restore";
      case EXHAUSTED -> "out of values";
      case FEW_VALUES -> "running out of values";
      case LAYOUT_ENDS -> "running out of time bits";
    };
  }

  private static String advice(Cause cause) {
    return switch (cause) {
      case HELD ->
          "Find the last numbers that were issued, and state them: tidemark namespace resume";
      case EXHAUSTED, FEW_VALUES -> "Raise max or widen the template: tidemark namespace set";
      case LAYOUT_ENDS -> "Move its clients to a namespace with another layout";
    };
  }
}
