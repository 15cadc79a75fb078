package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.Transfer;
import io.tidemark.http.api.cluster.TransferRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes another node the leader. */
@Command(
    name = "transfer-leader",
    description = "Make another node the leader.",
    footer = {
      "",
      "Examples:",
      "  tidemark cluster transfer-leader",
      "  tidemark cluster transfer-leader n2"
    })
final class TransferLeaderCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(
      arity = "0..1",
      paramLabel = "NODE",
      description = "The new leader (default: the healthiest other voter).")
  private @Nullable String node;

  @Override
  public Integer call() {
    String path = "/v1/cluster/transfer-leader";
    TransferRequest body = new TransferRequest(node);
    // Without a target, a retry could transfer leadership a second time.
    ApiResult result =
        client.call(
            node == null
                ? ApiCall.mutation("POST", path, body)
                : ApiCall.idempotent("POST", path, body));
    return CommandOutput.print(
        spec, client, result, Transfer.class, Transfer::leader, TransferLeaderCommand::sentence);
  }

  private static String sentence(Transfer transfer) {
    return "%s leads, after %s"
        .formatted(transfer.leader(), Objects.requireNonNullElse(transfer.from(), Columns.NOTHING));
  }
}
