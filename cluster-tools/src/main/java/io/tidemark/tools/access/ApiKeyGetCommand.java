package io.tidemark.tools.access;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a key's metadata. */
@Command(
    name = "get",
    description = "Print a key's metadata, without its secret.",
    footer = {"", "Example:", "  tidemark key get 4k2j9x0s7dq1mzbe"})
final class ApiKeyGetCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "KEY_ID", description = "The id of the key.")
  private String key = "";

  @Override
  public Integer call() {
    return Fields.print(spec, client, client.call(ApiCall.get(ApiKeyPath.of(key))));
  }
}
