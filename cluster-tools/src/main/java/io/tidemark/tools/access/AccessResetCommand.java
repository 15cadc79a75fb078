package io.tidemark.tools.access;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Replaces all root keys with a new one. */
@Command(
    name = "reset",
    description = {
      "Create a new root key and revoke all other root keys. Use this if they are lost.",
      "Run it on a node's machine, as the user that runs the node."
    },
    footer = {"", "Example:", "  tidemark access reset"})
final class AccessResetCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private ConfirmationPrompt consent;

  @Override
  public Integer call() {
    if (!consent.confirm("All root keys will be revoked.", "reset")) {
      return ExitCode.FAILED.code();
    }
    return switch (NewRootKey.create(client.endpoints())) {
      case NewRootKey.Result.Refused(Failure failure) -> CommandOutput.fail(spec, failure);
      case NewRootKey.Result.Created made -> {
        CommandOutput.print(
            spec, client.output() == ClientOptions.Output.JSON ? made.body() : made.key());
        yield ExitCode.OK.code();
      }
    };
  }
}
