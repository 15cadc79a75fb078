package io.tidemark.tools.check;

import io.tidemark.findings.CheckResult;
import io.tidemark.findings.CheckResult.Level;
import io.tidemark.findings.CheckResult.Measure;
import io.tidemark.findings.CheckResult.Thresholds;
import io.tidemark.findings.ClusterChecks;
import io.tidemark.findings.Diagnosis;
import io.tidemark.findings.MemberCondition;
import io.tidemark.findings.Tenths;
import io.tidemark.findings.Verdict;
import io.tidemark.http.api.cluster.CommittedEntry;
import io.tidemark.http.api.cluster.Findings.Finding;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks that the cluster has a quorum. */
@Command(
    name = "quorum",
    description = {
      "Commit a no-op entry and check which voters respond. Critical if no majority commits it, or"
          + " if the members' histories differ; a warning if a voter doesn't respond, or is unready"
          + " without being drained.",
      "The thresholds apply to the commit latency."
    },
    exitCodeOnInvalidInput = CheckResult.Level.UNKNOWN_CODE,
    exitCodeOnExecutionException = CheckResult.Level.UNKNOWN_CODE,
    footer = {"", "Example:", "  tidemark check quorum --warning 100 --critical 1000"})
final class CheckQuorumCommand implements Callable<Integer> {
  private static final String CHECK = "quorum";

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = {"-w", "--warning"},
      paramLabel = "MILLIS",
      defaultValue = "500",
      description = "Warn if a commit takes more milliseconds (default: ${DEFAULT-VALUE}).")
  private double warning;

  @Option(
      names = {"-c", "--critical"},
      paramLabel = "MILLIS",
      defaultValue = "1500",
      description = "Critical if a commit takes more milliseconds (default: ${DEFAULT-VALUE}).")
  private double critical;

  @Override
  public Integer call() {
    Thresholds thresholds = Checks.thresholds(spec, warning, critical);
    return PluginOutput.print(
        spec, client, Checks.evaluate(CHECK, client, checks -> committed(checks, thresholds)));
  }

  private CheckResult committed(ClusterChecks checks, Thresholds thresholds) {
    List<String> silent = checks.silentVoters();
    int voters = checks.voters().size();
    String responding =
        "%d of %d voters answer%s"
            .formatted(
                voters - silent.size(),
                voters,
                silent.isEmpty() ? "" : ", not " + String.join(", ", silent));
    // A no-op commit is safe to retry.
    ApiResult result =
        client.call(new ApiCall("POST", "/v1/cluster/commit", "{}", "application/json", true));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return new CheckResult(
          CHECK,
          Level.CRITICAL,
          "no majority commits: " + result.why() + "; " + responding,
          List.of());
    }
    Measure millis =
        new Measure(
            "commit", response.as(CommittedEntry.class).millis().doubleValue(), "ms", thresholds);
    Verdict verdict =
        Verdict.of(new Diagnosis(checks.cluster(), null, Instant.now()).findings())
            .only(finding -> threatensQuorum(finding, checks));
    // The commit has succeeded, so only histories that differ are critical.
    Level history = verdict.only(finding -> finding.check().equals("history")).level();
    boolean healthy = verdict.level() == Level.OK;
    return new CheckResult(
        CHECK,
        thresholds.of(millis.value()).or(healthy ? Level.OK : Level.WARNING).or(history),
        "committed in %s ms; %s%s"
            .formatted(
                Tenths.plain(millis.value()), responding, healthy ? "" : "; " + verdict.summary()),
        List.of(millis));
  }

  private static boolean threatensQuorum(Finding finding, ClusterChecks checks) {
    return switch (finding.check()) {
      case "history", "peers", "certificates" -> true;
      case "members" ->
          checks.voters().stream()
              .anyMatch(voter ->
                  voter.name().equals(finding.node()) && MemberCondition.of(voter).isFault());
      default -> false;
    };
  }
}
