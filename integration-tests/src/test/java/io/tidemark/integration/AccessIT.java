package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.ApiKeyText;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Access control on real nodes. */
@ExtendWith(ClusterLogs.class)
@Tag("slow")
final class AccessIT {
  @AutoClose private final RealCluster cluster = RealCluster.started();
  @AutoClose private final HttpClient client = HttpClient.newHttpClient();

  private HttpResponse<String> send(
      RealNode node, String method, String path, String key, String body)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d%s".formatted(node.httpPort(), path)))
            .method(method, BodyPublishers.ofString(body));
    if (!key.isEmpty()) {
      request.header("Authorization", "Bearer " + key);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private int issue(RealNode node, String key) throws IOException, InterruptedException {
    return send(node, "POST", "/generate", key, "{}").statusCode();
  }

  private JsonNode make(RealNode node, String root) throws IOException, InterruptedException {
    HttpResponse<String> made =
        send(node, "POST", "/v1/keys", root, "{\"grants\":[{\"role\":\"issuer\"}]}");
    assertEquals(201, made.statusCode(), made.body());
    return new JsonMapper().readTree(made.body());
  }

  private String run(String key, String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--endpoints");
    all.add(
        cluster.nodes().stream()
            .map(node -> "http://127.0.0.1:" + node.httpPort())
            .collect(Collectors.joining(",")));
    if (!key.isEmpty()) {
      Path file = Files.writeString(cluster.directory().resolve("api.key"), key);
      all.addAll(List.of("--api-key-file", file.toString()));
    }
    CommandRun run = CommandRun.run(all.toArray(String[]::new));
    assertEquals(0, run.exit(), () -> String.join(" ", arguments) + ": " + run);
    return run.out();
  }

  @Test
  void aKeyIsValidOnAllNodesUntilRevokedAndStaysRevoked() throws Exception {
    String root = run("", "access", "enable", "-o", "plain").strip();
    for (RealNode node : cluster.nodes()) {
      assertEquals(401, issue(node, ""), node::name);
    }
    String kept = make(cluster.node(0), root).path("key").asString();
    for (RealNode node : cluster.nodes()) {
      JsonNode made = make(node, root);
      String key = made.path("key").asString();
      for (RealNode other : cluster.nodes()) {
        assertEquals(200, issue(other, key), other::name);
      }
      HttpResponse<String> revoked =
          send(node, "DELETE", "/v1/keys/" + made.path("id").asString(), root, "");
      assertEquals(200, revoked.statusCode(), revoked::body);
      for (RealNode other : cluster.nodes()) {
        assertEquals(401, issue(other, key), other::name);
      }
    }

    JsonNode ended = make(cluster.node(1), root);
    send(cluster.node(2), "DELETE", "/v1/keys/" + ended.path("id").asString(), root, "");
    // Makes the nodes recover from a snapshot, not only from the log.
    for (RealNode node : cluster.nodes()) {
      HttpResponse<String> taken =
          send(node, "POST", "/v1/cluster/members/%s/snapshot".formatted(node.name()), root, "");
      assertEquals(200, taken.statusCode(), taken::body);
    }
    cluster.killAll();
    cluster.startAll();
    cluster.awaitAllReady();
    for (RealNode node : cluster.nodes()) {
      assertEquals(401, issue(node, ended.path("key").asString()), node::name);
      assertEquals(200, issue(node, kept), node::name);
    }
    for (String command :
        List.of(
            "cluster status",
            "member list",
            "namespace put orders kind=sequence",
            "namespace list",
            "namespace get orders",
            "generate --namespace orders",
            "key list",
            "tenant list",
            "access status")) {
      run(root, command.split(" ", -1));
    }
    checkTenantsAndClusterWideRoles(root);
  }

  private String createKey(String root, String tenant, String role) throws Exception {
    HttpResponse<String> made = requestKey(root, tenant, role);
    assertEquals(201, made.statusCode(), made::body);
    return new JsonMapper().readTree(made.body()).path("key").asString();
  }

  private HttpResponse<String> requestKey(String root, String tenant, String role)
      throws Exception {
    String body = "{\"tenant\":\"%s\",\"grants\":[{\"role\":\"%s\"}]}".formatted(tenant, role);
    return send(cluster.node(0), "POST", "/v1/keys", root, body);
  }

  private void checkTenantsAndClusterWideRoles(String root) throws Exception {
    RealNode node = cluster.node(0);
    assertEquals(201, send(node, "PUT", "/v1/tenants/beta", root, "{}").statusCode());
    assertEquals(403, requestKey(root, "beta", "operator").statusCode());
    String issuer = createKey(root, "beta", "issuer");
    for (RealNode other : cluster.nodes()) {
      assertEquals(200, issue(other, issuer), other::name);
    }

    String auditor = createKey(root, "default", "cluster-auditor");
    HttpResponse<String> events = send(node, "GET", "/v1/events?limit=5000", auditor, "");
    assertEquals("cluster", events.headers().firstValue("Tidemark-Scope").orElseThrow());
    assertTrue(events.body().contains("\"tenant\":\"beta\""), events::body);
    String backup = createKey(root, "default", "backup");
    run(backup, "snapshot", "save", cluster.directory().resolve("saved.snapshot").toString());
    assertEquals(403, issue(node, auditor));
    assertEquals(403, issue(node, backup));

    String id = ApiKeyText.parse(issuer).orElseThrow().id().value();
    send(node, "DELETE", "/v1/keys/" + id + "?tenant=beta", root, "");
    assertEquals(200, send(node, "DELETE", "/v1/tenants/beta", root, "").statusCode());
  }
}
