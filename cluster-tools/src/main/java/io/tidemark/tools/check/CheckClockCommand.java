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

/** Checks that clocks agree. */
@Command(
    name = "clock",
    description =
        "Check each member's clock offset from the cluster median, in either direction. A"
            + " node with a large offset can't reserve time windows. An unresponsive member is"
            + " a warning. It is critical if replicated time is held, or ahead of most clocks.",
    exitCodeOnInvalidInput = CheckResult.Level.UNKNOWN_CODE,
    exitCodeOnExecutionException = CheckResult.Level.UNKNOWN_CODE,
    footer = {"", "Example:", "  tidemark check clock --warning 250 --critical 5000"})
final class CheckClockCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = {"-w", "--warning"},
      paramLabel = "MILLIS",
      defaultValue = "" + ClusterChecks.CLOCK_WARNING,
      description = "Warn above this many milliseconds (default: ${DEFAULT-VALUE}).")
  private double warning;

  @Option(
      names = {"-c", "--critical"},
      paramLabel = "MILLIS",
      defaultValue = "" + ClusterChecks.CLOCK_CRITICAL,
      description = "Critical above this many milliseconds (default: ${DEFAULT-VALUE}).")
  private double critical;

  @Override
  public Integer call() {
    Thresholds thresholds = Checks.thresholds(spec, warning, critical);
    return PluginOutput.print(
        spec, client, Checks.evaluate("clock", client, checks -> checks.clock(thresholds)));
  }
}
