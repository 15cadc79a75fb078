package io.tidemark.tools.check;

import io.tidemark.findings.CheckResult;
import io.tidemark.findings.CheckResult.Level;
import io.tidemark.findings.ClusterChecks;
import io.tidemark.http.api.cluster.EncryptionStatus;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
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
    ApiResult result = client.call(ApiCall.get("/v1/cluster/encryption"));
    CheckResult checked =
        result instanceof ApiResult.Response response && response.succeeded()
            ? ClusterChecks.encryption(response.as(EncryptionStatus.class))
            : CheckResult.unknown(NAME, result.why());
    return PluginOutput.print(spec, client, checked);
  }
}
