package io.tidemark.tools.debug;

import io.tidemark.access.Redaction;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.Health;
import io.tidemark.http.api.cluster.Member;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node to collect diagnostics from.
 *
 * @param name the node's name, or its endpoint if the name is unknown
 * @param endpoint its HTTP endpoint; null if unknown
 * @param unreachableReason why it is unreachable; empty if it is reachable
 */
record DebugSource(String name, @Nullable Endpoint endpoint, String unreachableReason) {

  /** The files collected from each node, with the request that produces each. */
  private static final Map<String, ApiCall> FILES = files();

  private static Map<String, ApiCall> files() {
    Map<String, ApiCall> files = new LinkedHashMap<>();
    files.put("cluster.json", ApiCall.get("/v1/cluster"));
    files.put("version.json", ApiCall.get("/version"));
    files.put("health.json", ApiCall.get("/health"));
    files.put("config.json", ApiCall.get("/v1/cluster/debug/config"));
    files.put("metrics.txt", text("/metrics"));
    files.put("threads.txt", text("/v1/cluster/debug/threads"));
    files.put("log.txt", text("/v1/cluster/debug/log"));
    files.put("findings.json", ApiCall.get("/v1/cluster/findings"));
    files.put("archive.json", ApiCall.get("/v1/cluster/archive"));
    return files;
  }

  private static ApiCall text(String path) {
    return new ApiCall("GET", path, null, "text/plain", true);
  }

  boolean isReachable() {
    return unreachableReason.isEmpty();
  }

  /**
   * Discovers all nodes through the given endpoints. A node that responds at one of them is
   * contacted there; the others are contacted at the HTTP address in the cluster status.
   */
  static List<DebugSource> all(List<Endpoint> endpoints) {
    Map<String, DebugSource> byName = new LinkedHashMap<>();
    List<DebugSource> silent = new ArrayList<>();
    Map<Endpoint, Cluster> views = new LinkedHashMap<>();
    for (Endpoint endpoint : endpoints) {
      DebugSource source = at(endpoint, views);
      if (source.isReachable()) {
        byName.putIfAbsent(source.name(), source);
      } else {
        silent.add(source);
      }
    }
    views.forEach((via, view) -> {
      for (Member member : view.members()) {
        byName.computeIfAbsent(member.name(), name -> discovered(via, name, member));
      }
    });
    // If any node responded, its member list already covers the unreachable endpoints.
    return views.isEmpty() ? silent : List.copyOf(byName.values());
  }

  private static DebugSource at(Endpoint endpoint, Map<Endpoint, Cluster> views) {
    ApiResult result = new ApiClient(List.of(endpoint)).call(ApiCall.get("/v1/cluster"));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return new DebugSource(endpoint.toString(), endpoint, result.why());
    }
    Optional<Cluster> view = response.tryAs(Cluster.class);
    if (view.isEmpty()) {
      return new DebugSource(
          endpoint.toString(), endpoint, endpoint + " did not respond with JSON");
    }
    views.put(endpoint, view.get());
    return new DebugSource(
        nameOf(endpoint).or(() -> view.map(Cluster::self)).orElse(endpoint.toString()),
        endpoint,
        "");
  }

  /** An issuer forwards the request for the cluster's status, which therefore names a voter. */
  private static Optional<String> nameOf(Endpoint endpoint) {
    return new ApiClient(List.of(endpoint)).call(ApiCall.get("/health/liveness"))
            instanceof ApiResult.Response response
        ? response.tryAs(Health.class).map(Health::node).filter(NodeName::isValid)
        : Optional.empty();
  }

  private static DebugSource discovered(Endpoint via, String name, Member member) {
    String address = member.httpAddress();
    if (address == null || address.isEmpty()) {
      return new DebugSource(name, null, "it does not respond to the other members");
    }
    try {
      Endpoint endpoint = via.neighbour(address);
      ApiResult result = new ApiClient(List.of(endpoint)).call(ApiCall.get("/version"));
      return new DebugSource(
          name, endpoint, result instanceof ApiResult.Response ? "" : result.why());
    } catch (IllegalArgumentException e) {
      return new DebugSource(name, null, String.valueOf(e.getMessage()));
    }
  }

  /** Adds this node's diagnostics to the archive, and records failed requests in the manifest. */
  void copyTo(DebugArchive archive, DebugManifest manifest) throws IOException {
    Endpoint target = endpoint;
    ObjectNode node =
        manifest.node(
            name, target == null ? "" : target.toString(), isReachable(), unreachableReason);
    if (target == null || !isReachable()) {
      return;
    }
    for (Map.Entry<String, ApiCall> file : FILES.entrySet()) {
      ObjectNode noted = node.withArray("files").addObject().put("name", file.getKey());
      // Keep error responses too, such as a 503 from /health.
      ApiResult result = new ApiClient(List.of(target)).call(file.getValue());
      if (result instanceof ApiResult.Response response) {
        noted.put("status", response.status());
        archive.add(name + "/" + file.getKey(), Redaction.apply(response.text()));
      } else {
        noted.put("trouble", result.why());
      }
    }
  }
}
