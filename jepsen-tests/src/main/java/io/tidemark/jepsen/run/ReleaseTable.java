package io.tidemark.jepsen.run;

import io.tidemark.jepsen.checker.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The results of release runs as a Markdown table. */
final class ReleaseTable {
  private final StringBuilder rows =
      new StringBuilder(
          "| run | figure | measured | demanded | |\n| --- | --- | --- | --- | --- |\n");

  /** Adds a run: its verdicts, its size and each required figure. */
  void add(ReleaseRun run, long seed, List<Verdict> verdicts) {
    List<String> invalid =
        verdicts.stream()
            .filter(verdict -> !verdict.isValid())
            .map(verdict -> verdict.checker() + " " + verdict.validity())
            .toList();
    row(
        "`%s`, seed %d".formatted(run.name(), seed),
        "checkers",
        invalid.isEmpty() ? "all valid" : String.join(", ", invalid),
        "all valid",
        invalid.isEmpty());
    figure(ReleaseRequirement.reported("unique", "ids"), verdicts);
    run.demands().forEach(demand -> figure(demand, verdicts));
  }

  /** Returns a run's figures as {@code name=value}, and the reasons if it failed. */
  static String figures(ReleaseRun run, List<Verdict> verdicts) {
    Set<String> figures = new LinkedHashSet<>();
    verdicts.stream()
        .filter(verdict -> !verdict.isValid())
        .forEach(verdict -> figures.add(verdict.checker() + "=" + verdict.validity()));
    List<ReleaseRequirement> demands = new ArrayList<>(run.demands());
    demands.removeIf(demand -> demand.figure().startsWith("faults.") && demand.isMet(verdicts));
    demands.addFirst(ReleaseRequirement.reported("unique", "ids"));
    demands.addFirst(ReleaseRequirement.reported("availability", "faults"));
    for (ReleaseRequirement demand : demands) {
      demand
          .in(verdicts)
          .map(ReleaseRequirement::number)
          .ifPresent(value -> figures.add(demand.figure() + "=" + value.replace(",", "")));
      if (!demand.isMet(verdicts)) {
        figures.add("missed=" + demand.figure());
      }
    }
    return String.join(" ", figures);
  }

  private void figure(ReleaseRequirement demand, List<Verdict> verdicts) {
    row(
        "",
        demand.figure(),
        demand.in(verdicts).map(ReleaseRequirement::number).orElse("not measured"),
        demand.text(),
        demand.isMet(verdicts));
  }

  private void row(String run, String figure, String measured, String demanded, boolean met) {
    rows.append(
        "| %s | %s | %s | %s | %s |%n"
            .formatted(run, figure, measured, demanded, met ? "" : "**missed**"));
  }

  String markdown() {
    return rows.toString();
  }
}
