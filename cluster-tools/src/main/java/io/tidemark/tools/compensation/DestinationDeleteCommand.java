package io.tidemark.tools.compensation;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Deletes a destination. */
@Command(
    name = "delete",
    description = "Delete a destination. Compensations that still have to call it become dead.",
    footer = {"", "Example:", "  tidemark destination delete payments"})
final class DestinationDeleteCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The destination.")
  private String name = "";

  @Override
  public Integer call() {
    return Fields.print(
        spec, client, client.call(ApiCall.mutation("DELETE", DestinationCommand.path(name), null)));
  }
}
