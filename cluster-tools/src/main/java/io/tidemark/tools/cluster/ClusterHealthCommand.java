package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.CommittedEntry;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Checks that the cluster can commit. */
@Command(
    name = "health",
    description = {
      "Commit a no-op entry and print how long it took.",
      "Exits with code 5 if no majority commits it."
    },
    footer = {"", "Example:", "  tidemark cluster health"})
final class ClusterHealthCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    // A no-op commit is safe to retry.
    ApiResult result =
        client.call(new ApiCall("POST", "/v1/cluster/commit", "{}", "application/json", true));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    CommittedEntry commit = response.as(CommittedEntry.class);
    String millis = String.valueOf(commit.millis().doubleValue());
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> response.text();
          case PLAIN -> millis;
          case TABLE ->
              "healthy: committed in %s ms at index %s of term %s; the leader is %s"
                  .formatted(millis, commit.index(), commit.term(), commit.leader());
        });
    return ExitCode.OK.code();
  }
}
