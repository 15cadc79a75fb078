package io.tidemark.tools.tenant;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a tenant. */
@Command(
    name = "get",
    description = "Print a tenant and its limits.",
    footer = {"", "Example:", "  tidemark tenant get acme"})
final class TenantGetCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The tenant.")
  private String name = "";

  @Override
  public Integer call() {
    return Fields.print(spec, client, client.call(ApiCall.get(TenantPath.of(name))));
  }
}
