package io.tidemark.http.check;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.node.operate.StateReport.Cause;
import io.tidemark.node.operate.StateReport.Risk;
import io.tidemark.node.service.request.Caller;
import java.util.List;

/** Describes the namespaces that need attention. */
final class NamespaceFindings {

  private static final String CHECK = "namespaces";

  /** Further namespaces with the same cause are only counted. */
  private static final int NAMED_MAX = 10;

  private NamespaceFindings() {}

  static void add(FindingList found, List<Risk> risks, Caller caller) {
    for (Cause cause : Cause.values()) {
      Severity severity = cause.blocks() ? Severity.CRITICAL : Severity.WARNING;
      List<Risk> all = risks.stream().filter(risk -> risk.cause() == cause).toList();
      List<Risk> named =
          all.stream()
              .filter(risk -> maySeeName(caller, risk.namespace()))
              .limit(NAMED_MAX)
              .toList();
      for (Risk risk : named) {
        Subject subject = Subject.namespace(caller, risk.namespace(), risk.end().orElse(null));
        String name = risk.namespace().name().value();
        found.addAbout(
            subject,
            severity,
            CHECK,
            "Namespace %s%s is %s".formatted(name, subject.ofTenant(), condition(cause)),
            advice(found, cause, name + subject.tenantOption()));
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
            named.size() == NAMED_MAX
                ? advice(found, cause, "NAME")
                : Remedy.run(
                    "For the names, use a key with the role operator or root",
                    "tidemark cluster findings"));
      }
    }
    found.otherwiseOk(CHECK, "No namespace is on hold or near its end");
  }

  /** An operator also sees the names of all tenants' namespaces in the request log. */
  private static boolean maySeeName(Caller caller, NamespaceKey key) {
    return caller.grants().allow(Permission.OPERATE, null)
        || (key.tenant().equals(caller.tenant()) && caller.may(Permission.READ, key.name()));
  }

  private static String condition(Cause cause) {
    return switch (cause) {
      case HELD -> "on hold after a restore";
      case EXHAUSTED -> "out of values";
      case RETENTION_SHORTENS -> "about to lose documents to a shorter retention";
      case FEW_VALUES -> "running out of values";
      case LAYOUT_ENDS -> "running out of time bits";
    };
  }

  private static Remedy advice(FindingList found, Cause cause, String target) {
    return switch (cause) {
      case HELD ->
          found.needingQuorum(
              "Find the last numbers that were issued, and state them",
              "tidemark namespace resume %s --after LAST_ID".formatted(target));
      case EXHAUSTED, FEW_VALUES ->
          found.needingQuorum(
              "Raise max, and widen the template if it has too few digits",
              "tidemark namespace set %s max=NEW_MAX".formatted(target));
      case RETENTION_SHORTENS ->
          found.needingQuorum(
              "If that is a mistake, set retention back to the value in former_retention",
              "tidemark namespace get " + target);
      case LAYOUT_ENDS -> Remedy.of("Move its clients to a namespace with another layout");
    };
  }
}
