package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.LimitUse;
import io.tidemark.http.api.cluster.LimitsReport;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Shows the cluster's limits. */
@Command(
    name = "limits",
    description =
        "Show the limits of documents, tenants and all other capped tables, and their use.",
    subcommands = LimitsSetCommand.class,
    footer = {"", "Example:", "  tidemark cluster limits"})
final class LimitsCommand implements Callable<Integer> {

  static final String PATH = "/v1/cluster/limits";

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    return print(spec, client, client.call(ApiCall.get(PATH)));
  }

  /** Prints the limits in a response, and returns the exit code. */
  static int print(CommandSpec spec, ClientOptions client, ApiResult result) {
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    LimitsReport limits = response.as(LimitsReport.class);
    List<List<String>> rows =
        limits.byName().entrySet().stream().map(use -> row(use.getKey(), use.getValue())).toList();
    CommandOutput.printRows(spec, client, response, List.of("NAME", "USED", "LIMIT"), rows);
    return ExitCode.OK.code();
  }

  private static List<String> row(String name, LimitUse use) {
    return List.of(name, Long.toString(use.used()), Long.toString(use.limit()));
  }
}
