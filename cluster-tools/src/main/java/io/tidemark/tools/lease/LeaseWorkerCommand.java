package io.tidemark.tools.lease;

import io.tidemark.http.api.lease.WorkerRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.UrlEncoding;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** Leases a worker number for a generator outside the cluster. */
@Command(
    name = "worker",
    description = "Acquire or renew a worker number for your own ID generator.",
    footer = {"", "Example:", "  tidemark lease worker orders --holder pod-7-20261221"})
final class LeaseWorkerCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(index = "0", paramLabel = "POOL", description = "The pool.")
  private String name = "";

  @Option(
      names = "--holder",
      required = true,
      paramLabel = "TEXT",
      description =
          "A name unique to this run of the generator. Repeating the command with the same"
              + " holder renews its window.")
  private String holder = "";

  @Option(
      names = "--ttl",
      paramLabel = "TIME",
      description = "The lease duration, at most 60s (default: 60s).")
  private @Nullable String ttl;

  @Option(
      names = "--bits",
      paramLabel = "N",
      description = "The width of the generator's worker field in bits, 1 to 12 (default: 10).")
  private @Nullable Integer bits;

  @Option(
      names = "--workers",
      paramLabel = "FIRST-LAST",
      description =
          "The numbers to choose from, such as 512-1023, or all. The pool keeps them for later"
              + " commands.")
  private @Nullable String workers;

  @Override
  public Integer call() {
    String path =
        "/v1/worker-pools/%s/leases/%s"
            .formatted(UrlEncoding.pathSegment(name), UrlEncoding.pathSegment(holder));
    ObjectNode body = ApiCall.fields(new WorkerRequest(bits, ttl, workers));
    if ("all".equals(workers)) {
      body.putNull("workers");
    }
    ApiCall call = new ApiCall("PUT", path, body.toString(), "application/json", true);
    return Fields.print(spec, client, client.call(call));
  }
}
