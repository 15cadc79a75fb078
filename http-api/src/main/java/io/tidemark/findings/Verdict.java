package io.tidemark.findings;

import io.tidemark.findings.CheckResult.Level;
import io.tidemark.http.api.cluster.Findings;
import io.tidemark.http.api.cluster.Findings.Finding;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the findings say about the cluster as a whole.
 *
 * @param problems the findings that are not ok, the most severe first
 */
public record Verdict(List<Finding> problems) {

  public static Verdict of(Findings findings) {
    return new Verdict(findings.findings()).only(finding -> levelOf(finding) != Level.OK);
  }

  /** Returns the verdict on some of the problems. */
  public Verdict only(Predicate<Finding> relevant) {
    return new Verdict(problems.stream().filter(relevant).toList());
  }

  /** Returns the verdict without the warnings. */
  public Verdict critical() {
    return only(finding -> levelOf(finding) == Level.CRITICAL);
  }

  /** Returns the worst severity. */
  public Level level() {
    return problems.stream().map(Verdict::levelOf).reduce(Level.OK, Level::or);
  }

  /** Returns the problems' messages, separated by semicolons. */
  public String summary() {
    return problems.stream().map(Finding::message).collect(Collectors.joining("; "));
  }

  /** A severity that only a later release knows is a warning. */
  private static Level levelOf(Finding finding) {
    return switch (finding.severity()) {
      case "ok" -> Level.OK;
      case "critical" -> Level.CRITICAL;
      default -> Level.WARNING;
    };
  }
}
