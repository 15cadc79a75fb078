package io.tidemark.tools.check;

import io.tidemark.findings.CheckResult;
import io.tidemark.findings.CheckResult.Thresholds;
import io.tidemark.findings.ClusterChecks;
import io.tidemark.http.api.cluster.LimitsReport;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks storage usage. */
@Command(
    name = "disk",
    description = {
      "Check the usage of each data directory's disk, of the live store's memory map,"
          + " and of the limits of the replicated state and its history.",
      "An unresponsive member is a warning."
    },
    exitCodeOnInvalidInput = CheckResult.Level.UNKNOWN_CODE,
    exitCodeOnExecutionException = CheckResult.Level.UNKNOWN_CODE,
    footer = {"", "Example:", "  tidemark check disk --warning 70 --critical 85"})
final class CheckDiskCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = {"-w", "--warning"},
      paramLabel = "PERCENT",
      defaultValue = "" + ClusterChecks.DISK_WARNING,
      description = "Warn above this percentage used (default: ${DEFAULT-VALUE}).")
  private double warning;

  @Option(
      names = {"-c", "--critical"},
      paramLabel = "PERCENT",
      defaultValue = "" + ClusterChecks.DISK_CRITICAL,
      description = "Critical above this percentage used (default: ${DEFAULT-VALUE}).")
  private double critical;

  @Override
  public Integer call() {
    Thresholds thresholds = Checks.thresholds(spec, warning, critical);
    return PluginOutput.print(
        spec, client, Checks.evaluate("disk", client, checks -> checks.disk(thresholds, limits())));
  }

  /** Returns null if the limits are unknown. */
  private @Nullable LimitsReport limits() {
    return client.call(ApiCall.get("/v1/cluster/limits")) instanceof ApiResult.Response response
            && response.succeeded()
        ? response.tryAs(LimitsReport.class).orElse(null)
        : null;
  }
}
