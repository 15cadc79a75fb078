package io.tidemark.tools.check;

import io.tidemark.findings.CheckResult;
import io.tidemark.findings.CheckResult.Level;
import io.tidemark.findings.CheckResult.Measure;
import io.tidemark.findings.CheckResult.Thresholds;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks that node processes are live. */
@Command(
    name = "liveness",
    description =
        "Check that the process behind each endpoint is live. Needs no quorum. With a"
            + " single endpoint, a failure is critical.",
    exitCodeOnInvalidInput = CheckResult.Level.UNKNOWN_CODE,
    exitCodeOnExecutionException = CheckResult.Level.UNKNOWN_CODE,
    footer = {"", "Example:", "  tidemark check liveness --endpoints http://10.0.0.1:8080"})
final class CheckLivenessCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = {"-w", "--warning"},
      paramLabel = "NODES",
      defaultValue = "0",
      description = "Warn if more than this many nodes are down (default: ${DEFAULT-VALUE}).")
  private int warning;

  @Option(
      names = {"-c", "--critical"},
      paramLabel = "NODES",
      description =
          "Critical if more than this many nodes are down (default: the number of endpoints"
              + " minus one).")
  private @Nullable Integer critical;

  @Override
  public Integer call() {
    List<Endpoint> endpoints = client.endpoints();
    int most = critical == null ? endpoints.size() - 1 : critical;
    Thresholds thresholds = Checks.thresholds(spec, Math.min(warning, most), most);
    List<String> dead = new ArrayList<>();
    for (Endpoint endpoint : endpoints) {
      if (!isLive(endpoint)) {
        dead.add(endpoint.toString());
      }
    }
    Level level = thresholds.of(dead.size());
    String summary =
        dead.isEmpty()
            ? "%d of %d live".formatted(endpoints.size(), endpoints.size())
            : "%d of %d live, not %s"
                .formatted(
                    endpoints.size() - dead.size(), endpoints.size(), String.join(", ", dead));
    return PluginOutput.print(
        spec,
        client,
        new CheckResult(
            "liveness", level, summary, List.of(new Measure("dead", dead.size(), "", thresholds))));
  }

  private static boolean isLive(Endpoint endpoint) {
    ApiResult result = new ApiClient(List.of(endpoint)).call(ApiCall.get("/health/liveness"));
    return result instanceof ApiResult.Response response && response.succeeded();
  }
}
