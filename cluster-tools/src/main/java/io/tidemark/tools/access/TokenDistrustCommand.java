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

/** Removes an external token issuer. */
@Command(
    name = "distrust",
    description = "Stop accepting an external issuer's tokens, effective immediately.",
    footer = {"", "Example:", "  tidemark token distrust ci --yes"})
final class TokenDistrustCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The issuer's name in this cluster.")
  private String name = "";

  @Mixin private ConfirmationPrompt consent;

  @Override
  public Integer call() {
    return consent.confirm("Tokens issued by %s will be rejected.".formatted(name), name)
        ? Fields.print(
            spec, client, client.call(ApiCall.mutation("DELETE", TokenIssuerPath.of(name), null)))
        : ExitCode.FAILED.code();
  }
}
