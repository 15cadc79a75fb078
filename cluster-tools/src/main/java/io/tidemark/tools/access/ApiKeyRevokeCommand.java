package io.tidemark.tools.access;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.ConfirmationPrompt;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Revokes a key. */
@Command(
    name = "revoke",
    description = "Revoke a key immediately and permanently.",
    footer = {"", "Example:", "  tidemark key revoke 4k2j9x0s7dq1mzbe --yes"})
final class ApiKeyRevokeCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "KEY_ID", description = "The id of the key.")
  private String key = "";

  @Mixin private ConfirmationPrompt consent;

  @Override
  public Integer call() {
    return consent.confirm("Requests with key %s will be rejected.".formatted(key), key)
        ? Fields.print(
            spec, client, client.call(ApiCall.mutation("DELETE", ApiKeyPath.of(key), null)))
        : ExitCode.FAILED.code();
  }
}
