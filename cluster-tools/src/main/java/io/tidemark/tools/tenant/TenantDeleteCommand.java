package io.tidemark.tools.tenant;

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

/** Deletes an empty tenant. */
@Command(
    name = "delete",
    description = {
      "Delete a tenant that has no keys or namespaces.",
      "Its token issuers and destinations are removed. Its documents are kept: 'tidemark tenant"
          + " undelete' brings it back, and 'tidemark tenant purge' erases it.",
      "On a terminal, it asks for confirmation."
    },
    footer = {"", "Example:", "  tidemark tenant delete acme"})
final class TenantDeleteCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The tenant.")
  private String name = "";

  @Mixin private ConfirmationPrompt consent;

  @Override
  public Integer call() {
    String consequence =
        ("%s loses its token issuers and destinations for good. Its documents are kept, but can't"
                + " be read unless you undelete it.")
            .formatted(name);
    if (!consent.confirmOnTerminal(consequence, name)) {
      return ExitCode.FAILED.code();
    }
    return Fields.print(
        spec, client, client.call(ApiCall.mutation("DELETE", TenantPath.of(name), null)));
  }
}
