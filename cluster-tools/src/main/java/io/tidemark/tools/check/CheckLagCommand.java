package io.tidemark.tools.check;

import io.tidemark.findings.CheckResult;
import io.tidemark.findings.CheckResult.Thresholds;
import io.tidemark.findings.ClusterChecks;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks replication lag. */
@Command(
    name = "lag",
    description =
        "Check how many committed log entries the slowest member has yet to apply. An"
            + " unresponsive member is a warning.",
    exitCodeOnInvalidInput = CheckResult.Level.UNKNOWN_CODE,
    exitCodeOnExecutionException = CheckResult.Level.UNKNOWN_CODE,
    footer = {"", "Example:", "  tidemark check lag --warning 500 --critical 5000"})
final class CheckLagCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = {"-w", "--warning"},
      paramLabel = "ENTRIES",
      defaultValue = "" + ClusterChecks.LAG_WARNING,
      description = "Warn above this many entries (default: ${DEFAULT-VALUE}).")
  private double warning;

  @Option(
      names = {"-c", "--critical"},
      paramLabel = "ENTRIES",
      defaultValue = "" + ClusterChecks.LAG_CRITICAL,
      description = "Critical above this many entries (default: ${DEFAULT-VALUE}).")
  private double critical;

  @Override
  public Integer call() {
    Thresholds thresholds = Checks.thresholds(spec, warning, critical);
    return PluginOutput.print(
        spec, client, Checks.evaluate("lag", client, checks -> checks.lag(thresholds)));
  }
}
