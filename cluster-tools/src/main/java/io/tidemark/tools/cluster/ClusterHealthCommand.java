package io.tidemark.tools.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.ExitCode;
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
  public Integer call() throws JsonProcessingException {
    // A no-op commit is safe to retry.
    ApiResult result =
        client.call(new ApiCall("POST", "/v1/cluster/commit", "{}", "application/json", true));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    JsonNode commit = new JsonMapper().readTree(response.text());
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> response.text();
          case PLAIN -> commit.path("millis").asText();
          case TABLE ->
              "healthy: committed in %s ms at index %s of term %s; the leader is %s"
                  .formatted(
                      commit.path("millis").asText(),
                      commit.path("index").asText(),
                      commit.path("term").asText(),
                      commit.path("leader").asText());
        });
    return ExitCode.OK.code();
  }
}
