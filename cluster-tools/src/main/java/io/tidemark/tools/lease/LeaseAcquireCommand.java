package io.tidemark.tools.lease;

import io.tidemark.http.api.lease.LeaseRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Acquires or renews a lease. */
@Command(
    name = "acquire",
    description = "Acquire a lease, or renew one that you hold.",
    footer = {"", "Example:", "  tidemark lease acquire nightly-report --holder host-7 --ttl 1m"})
final class LeaseAcquireCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "The lease.")
  private String name = "";

  @Option(
      names = "--holder",
      required = true,
      paramLabel = "TEXT",
      description =
          "The holder's name. Repeating the command with the same holder renews the lease.")
  private String holder = "";

  @Option(
      names = "--ttl",
      paramLabel = "TIME",
      description = "The lease duration, such as 30s (default: 30s).")
  private @Nullable String ttl;

  @Override
  public Integer call() {
    ApiCall call =
        ApiCall.idempotent("PUT", LeaseCommand.path(name), new LeaseRequest(holder, ttl));
    return Fields.print(spec, client, client.call(call));
  }
}
