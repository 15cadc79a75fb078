package io.tidemark.tools.snapshot;

import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.Snapshot;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.UrlEncoding;
import io.tidemark.tools.output.CommandOutput;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Triggers a snapshot on a node. */
@Command(
    name = "take",
    description = {
      "Make a node write a snapshot to its data directory now, as it does periodically."
          + " This shortens log replay at its next start.",
      "This is not a backup; use 'tidemark snapshot save' for that. Exits with code 6"
          + " if a previously requested snapshot is still being written."
    },
    footer = {"", "Examples:", "  tidemark snapshot take", "  tidemark snapshot take n2"})
final class SnapshotTakeCommand implements Callable<Integer> {

  /** Longer than the node's own timeout for the snapshot. */
  private static final int RESPONSE_MILLIS_MAX = 75_000;

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(
      paramLabel = "NODE",
      arity = "0..1",
      description = "The name of a member (default: the one that handles the request).")
  private @Nullable String node;

  @Override
  public Integer call() {
    String member = node;
    if (member == null) {
      ApiResult cluster = client.call(ApiCall.get("/v1/cluster"));
      if (!(cluster instanceof ApiResult.Response response) || !response.succeeded()) {
        return CommandOutput.print(spec, cluster);
      }
      member = response.as(Cluster.class).self();
    }
    ApiCall take =
        ApiCall.rawMutation(
                "POST",
                "/v1/cluster/members/%s/snapshot".formatted(UrlEncoding.pathSegment(member)),
                "{}")
            .withResponseTimeout(RESPONSE_MILLIS_MAX);
    ApiResult result = client.call(take);
    return CommandOutput.print(
        spec,
        client,
        result,
        Snapshot.class,
        snapshot -> String.valueOf(snapshot.index()),
        SnapshotTakeCommand::sentence);
  }

  private static String sentence(Snapshot snapshot) {
    String which =
        "up to index %s of term %s, %s bytes"
            .formatted(snapshot.index(), snapshot.term(), snapshot.sizeBytes());
    return snapshot.taken()
        ? "%s took a snapshot %s, in %s ms".formatted(snapshot.node(), which, snapshot.millis())
        : "%s has applied nothing since its snapshot %s".formatted(snapshot.node(), which);
  }
}
