package io.tidemark.findings;

import io.tidemark.http.api.cluster.Findings;
import io.tidemark.http.api.cluster.Findings.Finding;
import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.http.json.ApiNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects the findings of the checks. */
final class FindingList {

  private final SortedMap<Severity, List<Finding>> bySeverity =
      new TreeMap<>(Comparator.reverseOrder());
  private final Set<String> reported = new HashSet<>();
  private final List<FindingLabels> labels = new ArrayList<>();
  private final boolean hasQuorum;

  FindingList(boolean hasQuorum) {
    this.hasQuorum = hasQuorum;
  }

  /** Adds a finding whose advice has no command. */
  void add(Severity severity, String check, @Nullable String node, String message, String advice) {
    add(severity, check, node, message, Remedy.of(advice));
  }

  void add(Severity severity, String check, @Nullable String node, String message, Remedy remedy) {
    addAbout(Subject.node(node), severity, check, message, remedy);
  }

  void add(
      Severity severity,
      Condition condition,
      @Nullable String node,
      String message,
      String advice) {
    add(severity, condition, node, message, Remedy.of(advice));
  }

  void add(
      Severity severity,
      Condition condition,
      @Nullable String node,
      String message,
      Remedy remedy) {
    addAbout(Subject.node(node), severity, condition, message, remedy);
  }

  void addAbout(
      Subject subject, Severity severity, Condition condition, String message, Remedy remedy) {
    append(subject, severity, condition.check(), ApiNames.of(condition), message, remedy);
  }

  void addAbout(
      Subject subject, Severity severity, String check, String message, @Nullable Remedy remedy) {
    append(subject, severity, check, "", message, remedy);
  }

  private void append(
      Subject subject,
      Severity severity,
      String check,
      String cause,
      String message,
      @Nullable Remedy remedy) {
    reported.add(check);
    labels.add(
        new FindingLabels(
            check,
            ApiNames.of(severity),
            cause,
            Objects.requireNonNullElse(subject.node(), ""),
            subject.owner(),
            subject.name()));
    bySeverity
        .computeIfAbsent(severity, _ -> new ArrayList<>())
        .add(
            new Finding(
                ApiNames.of(severity),
                check,
                subject.node(),
                subject.tenant(),
                subject.namespace(),
                subject.transaction(),
                subject.compensationState(),
                subject.end(),
                message,
                remedy == null ? null : remedy.advice(),
                remedy == null ? null : remedy.command()));
  }

  /** Adds a finding of the level, unless that is OK. */
  void addIfBad(
      CheckResult.Level level,
      Condition condition,
      Subject subject,
      String message,
      Remedy remedy) {
    if (level != CheckResult.Level.OK) {
      addAbout(
          subject,
          level == CheckResult.Level.CRITICAL ? Severity.CRITICAL : Severity.WARNING,
          condition,
          message,
          remedy);
    }
  }

  /** Ends a check: if it has found nothing, it has passed. */
  void otherwiseOk(String check, String message) {
    if (!reported.contains(check)) {
      addAbout(Subject.node(null), Severity.OK, check, message, null);
    }
  }

  /** Takes back {@link #otherwiseOk}, for a problem that is found later. */
  void withdrawOk(String check) {
    bySeverity
        .getOrDefault(Severity.OK, new ArrayList<>())
        .removeIf(passed -> passed.check().equals(check));
    labels.removeIf(
        each -> each.check().equals(check) && each.severity().equals(ApiNames.of(Severity.OK)));
  }

  /** Returns advice that changes the cluster, which is possible only with a quorum. */
  Remedy needingQuorum(String advice, String command) {
    return Remedy.run(
        hasQuorum
            ? advice
            : "Once there is a quorum again, "
                + Character.toLowerCase(advice.charAt(0))
                + advice.substring(1),
        command);
  }

  List<FindingLabels> labels() {
    return List.copyOf(labels);
  }

  Findings toFindings() {
    return new Findings(bySeverity.values().stream().flatMap(List::stream).toList());
  }
}
