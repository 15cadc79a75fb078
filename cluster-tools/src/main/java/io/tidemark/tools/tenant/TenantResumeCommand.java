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

/** Ends a suspension. */
@Command(
    name = "resume",
    description = "Resume a suspended tenant.",
    footer = {"", "Example:", "  tidemark tenant resume acme"})
final class TenantResumeCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The tenant.")
  private String name = "";

  @Override
  public Integer call() {
    ApiCall call = ApiCall.idempotent("POST", TenantPath.of(name) + "/resume", null);
    return Fields.print(spec, client, client.call(call));
  }
}
