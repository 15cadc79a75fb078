package io.tidemark.tools.check;

import io.tidemark.http.api.cluster.CommittedEntry;
import io.tidemark.http.check.CheckResult;
import io.tidemark.http.check.CheckResult.Level;
import io.tidemark.http.check.CheckResult.Measure;
import io.tidemark.http.check.CheckResult.Thresholds;
import io.tidemark.http.check.ClusterChecks;
import io.tidemark.http.check.Tenths;
import io.tidemark.tools.certs.PeerTlsOverview;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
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
    List<String> warnings =
        new ArrayList<>(new PeerTlsOverview(checks.cluster()).expiringCertificates(Instant.now()));
    warnings.addAll(checks.loneFounders().values());
    checks.voters().stream()
        .filter(
            voter -> !silent.contains(voter.name()) && !voter.draining() && voter.trouble() != null)
        .forEach(voter -> warnings.add(voter.name() + " is not ready: " + voter.trouble()));
    Collection<String> mismatches = checks.historyMismatches().values();
    warnings.addAll(mismatches);
    boolean healthy = silent.isEmpty() && warnings.isEmpty();
    return new CheckResult(
        CHECK,
        thresholds
            .of(millis.value())
            .or(healthy ? Level.OK : Level.WARNING)
            .or(mismatches.isEmpty() ? Level.OK : Level.CRITICAL),
        "committed in %s ms; %s%s"
            .formatted(
                Tenths.plain(millis.value()),
                responding,
                warnings.isEmpty() ? "" : "; " + String.join("; ", warnings)),
        List.of(millis));
  }
}
