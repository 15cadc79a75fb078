package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.AcceptTimeRequest;
import io.tidemark.http.api.cluster.ClusterTime;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Accepts a held step of replicated time. */
@Command(
    name = "accept",
    description = {
      "Let replicated time jump to the time of most voters' clocks.",
      "This can't be undone. If the clocks are wrong, correct them instead. Prompts on a terminal,"
          + " and does nothing unless a step is held."
    },
    footer = {"", "Example:", "  tidemark cluster time accept"})
final class ClusterTimeAcceptCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private ConfirmationPrompt consent;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description =
          "Accept only if the clocks are within ten minutes of this time, such as"
              + " 2027-03-01T08:00:00Z.")
  private @Nullable Instant confirmed;

  @Override
  public Integer call() {
    ApiResult result = client.call(ApiCall.get(ClusterTimeCommand.PATH));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    ClusterTime time = response.as(ClusterTime.class);
    Instant held = time.heldTime();
    if (held == null) {
      spec.commandLine().getErr().println("no step is held, so nothing was changed");
      return ClusterTimeCommand.print(spec, client, result);
    }
    String consequence =
        "Replicated time will jump from %s to %s, and can never go back."
            .formatted(time.replicatedTime(), held);
    if (consent.canConfirm() && !consent.confirm(consequence, "accept")) {
      return ExitCode.FAILED.code();
    }
    ApiCall call =
        ApiCall.idempotent(
            "POST",
            ClusterTimeCommand.PATH + "/accept",
            new AcceptTimeRequest(Objects.requireNonNullElse(confirmed, held)));
    return ClusterTimeCommand.print(spec, client, client.call(call));
  }
}
