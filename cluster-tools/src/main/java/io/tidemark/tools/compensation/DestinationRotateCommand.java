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

/** Rotates a destination's signing secret. */
@Command(
    name = "rotate",
    description =
        "Generate and print a new signing secret. For one day, requests are also signed"
            + " with the old one.",
    footer = {"", "Example:", "  tidemark destination rotate payments"})
final class DestinationRotateCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The destination.")
  private String name = "";

  @Override
  public Integer call() {
    return Fields.print(
        spec,
        client,
        client.call(
            ApiCall.mutation("POST", DestinationCommand.path(name) + "/rotate", new NoFields())));
  }
}
