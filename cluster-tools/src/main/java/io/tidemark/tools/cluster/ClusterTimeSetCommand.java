package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.StepLimitRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Changes the step limit of replicated time. */
@Command(
    name = "set",
    description = {
      "Change how far replicated time may jump without a confirmation.",
      "After an outage that is longer than the limit, an operator must accept the step."
    },
    footer = {"", "Example:", "  tidemark cluster time set --step-limit 6h"})
final class ClusterTimeSetCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = "--step-limit",
      required = true,
      paramLabel = "DURATION",
      description =
          "From 10m to 36500d, or 'default': 1h when clocks jump, and 60d after an outage.")
  private String stepLimit = "";

  @Override
  public Integer call() {
    ApiCall call =
        ApiCall.mutation("PATCH", ClusterTimeCommand.PATH, new StepLimitRequest(stepLimit));
    return ClusterTimeCommand.print(spec, client, client.call(call));
  }
}
