package io.tidemark.integration;

import static io.tidemark.integration.DocumentHistory.ok;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Whatever this version accepts at an earlier release's feature level, that release reads after a
 * rollback. The requests are in {@code rollback-requests.txt}. {@code -Dtidemark.it.previous=DIR}
 * names the release's distribution; {@code packaging/check-upgrade} sets that.
 */
@ExtendWith(ClusterLogs.class)
@Tag("release")
@EnabledIfSystemProperty(named = "tidemark.it.previous", matches = ".+")
final class RollbackIT {

  private static final String UPGRADE = "/v1/cluster/upgrade";

  /** Fields that change with time, or with an outage. */
  private static final Set<String> TRANSIENT =
      Set.of("per_second", "exhausted_at", "nearest_end", "expires_at", "ttl_remaining_millis");

  private final Path previous =
      Path.of(System.getProperty("tidemark.it.previous"), "tidemark").toAbsolutePath();

  @AutoClose private final RealCluster cluster = RealCluster.of(1);

  private final RealNode node = cluster.node(0);

  /** The responses of this version, by path. */
  private final Map<String, JsonNode> stored = new LinkedHashMap<>();

  @Test
  void theEarlierReleaseReadsAllThatThisVersionAccepted() throws Exception {
    startPreviousVersion();
    int level = ok(node.get(UPGRADE)).path("target_level").asInt();
    node.await(RealCluster.PATIENCE, "feature level " + level, () -> level() == level);
    node.show(cluster.run("access", "report", "-o", "plain").strip());

    startThisVersion();
    send(Files.readAllLines(Path.of("src/test/resources/rollback-requests.txt")));
    assertEquals(level, level());
    assertFalse(stored.isEmpty());
    startPreviousVersion();
    verify(); // From the log.

    startThisVersion();
    ok(call("POST", "/v1/cluster/members/%s/snapshot".formatted(node), "{}"));
    startPreviousVersion();
    verify(); // From this version's snapshot.
    assertAll(
        ok(node.get("/v1/namespaces")).required("namespaces").valueStream().map(this::issues));
  }

  /** A request that needs a higher level is refused, and the rest of its group is left out. */
  private void send(List<String> lines) {
    List<String> reads = new ArrayList<>();
    boolean isRefused = false;
    for (String line : lines) {
      isRefused &= !line.isEmpty();
      if (isRefused || line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String[] request = line.split(" ", 3);
      if (request[0].equals("GET")) {
        reads.add(request[1]);
        continue;
      }
      Answer response = call(request[0], request[1], request.length > 2 ? request[2] : "{}");
      isRefused = !response.ok() && response.code().equals("unknown_feature");
      assertTrue(response.ok() || isRefused, () -> line + ": " + response);
      if (response.ok() && request[0].equals("PUT")) {
        reads.add(request[1]);
      }
    }
    reads.forEach(path -> stored.put(path, ok(node.get(path))));
  }

  private void verify() {
    List<Executable> checks = new ArrayList<>();
    stored.forEach(
        (path, expected) -> checks.add(() -> assertAgrees(expected, ok(node.get(path)), path)));
    // A restart adds to these, so they need only be readable.
    for (String path : List.of("/v1/events?limit=1000", "/v1/search?q=a", "/metrics")) {
      checks.add(() -> assertEquals(200, node.get(path).status(), path));
    }
    assertAll(checks);
  }

  /** Compares what the earlier release shows. This version may show more fields. */
  private static void assertAgrees(JsonNode expected, JsonNode actual, String path) {
    if (actual instanceof ObjectNode object) {
      for (Map.Entry<String, JsonNode> field : object.properties()) {
        // A preset isn't stored, but recognized, and this version recognizes it with any epoch.
        boolean isUnrecognized = field.getKey().equals("preset") && field.getValue().isNull();
        if (!TRANSIENT.contains(field.getKey()) && !isUnrecognized) {
          assertAgrees(
              expected.path(field.getKey()), field.getValue(), path + " " + field.getKey());
        }
      }
    } else if (actual.isArray()) {
      assertEquals(expected.size(), actual.size(), path);
      for (int i = 0; i < actual.size(); i++) {
        assertAgrees(expected.path(i), actual.get(i), path + " " + i);
      }
    } else {
      assertEquals(expected, actual, path);
    }
  }

  private Executable issues(JsonNode namespace) {
    String name = namespace.required("name").asString();
    String template = namespace.path("template").asString();
    String series = template.contains("{series}") ? "&series=A" : "";
    String ref = template.contains("{rand") ? "" : "&ref=rolled-back";
    return () -> ok(call("POST", "/generate?namespace=" + name + series + ref, "{}"));
  }

  private int level() {
    return ok(node.get(UPGRADE)).required("feature_level").asInt();
  }

  private Answer call(String method, String path, String body) {
    return node.call(method, path, RealNode.showing(node.key()), body);
  }

  private void startPreviousVersion() {
    node.variables().remove("TIDEMARK_UPGRADE");
    node.variables().put("TIDEMARK_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    restart(previous);
  }

  private void startThisVersion() {
    node.variables().put("TIDEMARK_UPGRADE", "manual");
    restart(RealProcess.launcher());
  }

  private void restart(Path launcher) {
    if (node.isAlive()) {
      node.process().terminate();
      node.process().exitCode();
    }
    node.launchBy(launcher);
    cluster.start(node);
    node.awaitReady(RealCluster.PATIENCE);
  }
}
