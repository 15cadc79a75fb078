package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.ClusterTime;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Shows replicated time. */
@Command(
    name = "time",
    description = "Show replicated time, its step limit and any held step.",
    subcommands = {ClusterTimeAcceptCommand.class, ClusterTimeSetCommand.class},
    footer = {"", "Example:", "  tidemark cluster time"})
final class ClusterTimeCommand implements Callable<Integer> {

  static final String PATH = "/v1/cluster/time";

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    return print(spec, client, client.call(ApiCall.get(PATH)));
  }

  /** Prints the time in a response, and returns the exit code. */
  static int print(CommandSpec spec, ClientOptions client, ApiResult result) {
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    ClusterTime time = response.as(ClusterTime.class);
    List<List<String>> rows =
        List.of(
            List.of(
                Objects.toString(time.replicatedTime(), "-"),
                Objects.toString(time.heldTime(), "-"),
                Objects.toString(time.stepLimit(), "-"),
                Objects.toString(time.jumpLimit(), "-")));
    CommandOutput.printRows(
        spec,
        client,
        response,
        List.of("REPLICATED TIME", "HELD STEP TO", "STEP LIMIT", "JUMP LIMIT"),
        rows);
    return ExitCode.OK.code();
  }
}
