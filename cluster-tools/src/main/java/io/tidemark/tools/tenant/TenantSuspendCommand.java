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

/** Suspends a tenant. */
@Command(
    name = "suspend",
    description = {
      "Suspend a tenant, so that it gets nothing new.",
      "Reads, exports, retries and lease renewals continue, and open transactions can finish."
    },
    footer = {"", "Example:", "  tidemark tenant suspend acme"})
final class TenantSuspendCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The tenant.")
  private String name = "";

  @Override
  public Integer call() {
    ApiCall call = ApiCall.idempotent("POST", TenantPath.of(name) + "/suspend", null);
    return Fields.print(spec, client, client.call(call));
  }
}
