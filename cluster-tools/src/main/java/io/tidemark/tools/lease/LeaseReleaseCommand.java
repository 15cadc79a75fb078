package io.tidemark.tools.lease;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Releases a lease. */
@Command(
    name = "release",
    description = "Release a lease before it expires.",
    footer = {"", "Example:", "  tidemark lease release nightly-report 1800000000000001"})
final class LeaseReleaseCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "The lease.")
  private String name = "";

  @Parameters(
      index = "1",
      paramLabel = "TOKEN",
      description = "The fencing token returned when the lease was acquired.")
  private long token;

  @Override
  public Integer call() {
    ApiCall call = ApiCall.idempotent("DELETE", LeaseCommand.path(name) + "?token=" + token, null);
    return Fields.print(spec, client, client.call(call));
  }
}
