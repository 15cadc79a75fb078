package io.tidemark.tools.check;

import io.tidemark.http.api.cluster.EncryptionNode;
import io.tidemark.http.api.cluster.EncryptionStatus;
import io.tidemark.tools.check.Finding.Level;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.NewRoute;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Checks that a cluster that should be encrypted is. */
@Command(
    name = "encryption",
    description = {
      "Check that every member's files are encrypted with the current keys.",
      "Critical if encryption is off; a warning while a member is not done or doesn't respond."
    },
    exitCodeOnInvalidInput = Level.UNKNOWN_CODE,
    exitCodeOnExecutionException = Level.UNKNOWN_CODE,
    footer = {"", "Example:", "  tidemark check encryption"})
final class CheckEncryptionCommand implements Callable<Integer> {

  private static final String NAME = "encryption";

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    ApiResult result = NewRoute.send(client, ApiCall.get("/v1/cluster/encryption"));
    Finding finding =
        result instanceof ApiResult.Response response && response.succeeded()
            ? evaluate(response.as(EncryptionStatus.class))
            : Finding.unknown(NAME, result.why());
    return finding.print(spec, client);
  }

  private static Finding evaluate(EncryptionStatus status) {
    if (!status.enabled()) {
      return new Finding(NAME, Level.CRITICAL, "encryption is off", List.of());
    }
    if (status.complete()) {
      return new Finding(NAME, Level.OK, "all files use the current keys", List.of());
    }
    String behind =
        status.nodes().stream()
            .filter(node -> !"".equals(node.pending()))
            .map(EncryptionNode::name)
            .collect(Collectors.joining(", "));
    String clear = status.clearData() ? "; unencrypted data remains" : "";
    return new Finding(
        NAME, Level.WARNING, "not done or not reachable: " + behind + clear, List.of());
  }
}
