package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.DrainRequest;
import io.tidemark.http.api.cluster.DrainState;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.UrlEncoding;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A request to drain or undrain a node.
 *
 * @param verb the last segment of the request path
 * @param body the request body
 */
record DrainStateChange(String node, String verb, DrainRequest body) {

  /**
   * @param force drain even if no other voter is serving
   */
  static DrainStateChange drain(String node, boolean force) {
    return new DrainStateChange(node, "drain", new DrainRequest(force ? true : null));
  }

  static DrainStateChange undrain(String node) {
    return new DrainStateChange(node, "undrain", new DrainRequest(null));
  }

  /** Sends the request, prints the result, and returns the exit code. */
  int send(CommandSpec spec, ClientOptions client) {
    String path = "/v1/cluster/members/%s/%s".formatted(UrlEncoding.pathSegment(node), verb);
    // Draining and undraining are idempotent.
    ApiResult result = client.call(ApiCall.idempotent("POST", path, body));
    return CommandOutput.print(spec, client, result, DrainState.class, _ -> node, this::sentence);
  }

  private String sentence(DrainState state) {
    String warning = state.detail() == null ? "" : ", but " + state.detail();
    String leader = Objects.requireNonNullElse(state.leader(), Columns.NOTHING);
    return state.draining()
        ? "%s is drained%s; the leader is %s".formatted(node, warning, leader)
        : "%s serves again; the leader is %s".formatted(node, leader);
  }
}
