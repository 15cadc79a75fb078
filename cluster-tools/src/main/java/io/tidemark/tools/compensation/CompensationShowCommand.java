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

/** Prints a compensation. */
@Command(
    name = "show",
    description = "Print the status of a compensation.",
    footer = {"", "Example:", "  tidemark saga show cp_5f0c9ae1b2d3c4f5a6978812_1"})
final class CompensationShowCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "ID", description = "The compensation.")
  private String id = "";

  @Override
  public Integer call() {
    return Fields.print(spec, client, client.call(ApiCall.get(CompensationCommand.path(id))));
  }
}
