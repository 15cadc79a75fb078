package io.tidemark.tools.lease;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
    ObjectNode body = new JsonMapper().createObjectNode().put("holder", holder);
    if (ttl != null) {
      body.put("ttl", ttl);
    }
    return Fields.print(
        spec,
        client,
        client.call(
            new ApiCall(
                "PUT", LeaseCommand.path(name), body.toString(), "application/json", true)));
  }
}
