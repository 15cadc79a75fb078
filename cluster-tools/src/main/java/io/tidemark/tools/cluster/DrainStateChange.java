package io.tidemark.tools.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.ExitCode;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A request to drain or undrain a node.
 *
 * @param verb the last segment of the request path
 * @param body the request body
 */
record DrainStateChange(String node, String verb, String body) {

  /**
   * @param force drain even if no other voter is serving
   */
  static DrainStateChange drain(String node, boolean force) {
    return new DrainStateChange(node, "drain", force ? "{\"force\":true}" : "{}");
  }

  static DrainStateChange undrain(String node) {
    return new DrainStateChange(node, "undrain", "{}");
  }

  /** Sends the request, prints the result, and returns the exit code. */
  int send(CommandSpec spec, ClientOptions client) {
    String path =
        "/v1/cluster/members/%s/%s"
            .formatted(URLEncoder.encode(node, StandardCharsets.UTF_8), verb);
    // Draining and undraining are idempotent.
    ApiResult result = client.call(new ApiCall("POST", path, body, "application/json", true));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> response.text();
          case PLAIN -> node;
          case TABLE -> sentence(response);
        });
    return ExitCode.OK.code();
  }

  private String sentence(ApiResult.Response response) {
    JsonNode change;
    try {
      change = new JsonMapper().readTree(response.text());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "the response of %s is not JSON".formatted(response.endpoint()), e);
    }
    String detail = change.path("detail").asText("");
    boolean clean = detail.isEmpty() || change.path("detail").isNull();
    String leader = change.path("leader").asText(Columns.NOTHING);
    return change.path("draining").asBoolean()
        ? "%s is drained%s; the leader is %s"
            .formatted(node, clean ? "" : ", but " + detail, leader)
        : "%s serves again; the leader is %s".formatted(node, leader);
  }
}
