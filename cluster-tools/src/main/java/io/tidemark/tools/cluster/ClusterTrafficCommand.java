package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.Busiest;
import io.tidemark.http.api.cluster.Busiest.TrafficGrouping;
import io.tidemark.http.api.cluster.Busiest.TrafficShare;
import io.tidemark.http.api.cluster.Traffic;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Pages;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints the counters of issued IDs, or who causes the load. */
@Command(
    name = "traffic",
    description = {
      "Print how many IDs each node has issued since it started, or the busiest namespaces or API"
          + " keys of the last minute.",
      "With --by, WAIT is the mean of the requests that waited, and the numbers of a busy node are"
          + " estimates. Pipelined INCRs of one Redis key count as one request."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark cluster traffic",
      "  tidemark cluster traffic --by namespace",
      "  tidemark cluster traffic --by key"
    })
final class ClusterTrafficCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = "--by",
      paramLabel = "WHAT",
      description =
          "List the 20 with the most requests: namespace (which includes Redis keys) or key (API"
              + " keys).")
  private @Nullable TrafficGrouping by;

  @Override
  public Integer call() {
    String path = by == null ? "" : "/busiest?by=" + by.name().toLowerCase(Locale.ROOT);
    ApiResult result = client.call(ApiCall.get("/v1/cluster/traffic" + path));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    if (by == null) {
      printNodes(response);
    } else {
      printBusiest(response, by == TrafficGrouping.KEY);
    }
    return ExitCode.OK.code();
  }

  private void printNodes(ApiResult.Response response) {
    List<List<String>> rows =
        response.as(Traffic.class).nodes().stream()
            .map(node ->
                Pages.cells(node.name(), node.role(), node.ids(), node.requests(), node.errors()))
            .toList();
    CommandOutput.printRows(
        spec, client, response, List.of("NODE", "ROLE", "IDS", "REQUESTS", "ERRORS"), rows);
  }

  private void printBusiest(ApiResult.Response response, boolean byKey) {
    List<String> header =
        new ArrayList<>(
            List.of(
                "TENANT",
                byKey ? "KEY" : "NAMESPACE",
                "REQUESTS",
                "IDS",
                "FAILED",
                "WAIT",
                "MEMORY"));
    if (byKey) {
      header.add("DESCRIPTION");
    }
    List<List<String>> rows =
        response.as(Busiest.class).busiest().stream()
            .map(share -> cells(share).subList(0, header.size()))
            .toList();
    CommandOutput.printRows(spec, client, response, header, rows);
  }

  private static List<String> cells(TrafficShare share) {
    Long wait = share.meanWaitMicros();
    return Pages.cells(
        share.tenant(),
        nameOf(share),
        share.requests(),
        share.ids(),
        share.failed(),
        wait == null ? null : String.format(Locale.ROOT, "%.1f ms", wait / 1e3),
        100 * share.fromMemory() / Math.max(1, share.requests()) + "%",
        share.description());
  }

  private static String nameOf(TrafficShare share) {
    if (share.namespace() != null) {
      return share.namespace();
    }
    return share.kind() != null
        ? "kind:" + share.kind()
        : Objects.requireNonNullElse(share.principal(), "anonymous");
  }
}
