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

/** Retries a compensation. */
@Command(
    name = "retry",
    description = "Immediately retry a compensation that is dead or is waiting after a failure.",
    footer = {"", "Example:", "  tidemark saga retry cp_5f0c9ae1b2d3c4f5a6978812_1"})
final class CompensationRetryCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "ID", description = "The compensation.")
  private String id = "";

  @Override
  public Integer call() {
    ApiCall call =
        ApiCall.mutation("POST", CompensationCommand.path(id) + "/retry", new NoFields());
    return Fields.print(spec, client, client.call(call));
  }
}
