package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.Traffic;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the counters of issued IDs. */
@Command(
    name = "traffic",
    description =
        "Print how many IDs each node has issued since it started, and for how many requests.",
    footer = {"", "Example:", "  tidemark cluster traffic"})
final class ClusterTrafficCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    ApiResult result = client.call(ApiCall.get("/v1/cluster/traffic"));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    List<List<String>> rows =
        response.as(Traffic.class).nodes().stream()
            .map(node ->
                Pages.cells(node.name(), node.role(), node.ids(), node.requests(), node.errors()))
            .toList();
    CommandOutput.printRows(
        spec, client, response, List.of("NODE", "ROLE", "IDS", "REQUESTS", "ERRORS"), rows);
    return ExitCode.OK.code();
  }
}
