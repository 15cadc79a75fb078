package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.client.TidemarkClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Issuers beside three voters, with access enforced and peer TLS. */
@ExtendWith(ClusterLogs.class)
@Tag("slow")
final class IssuerIT {
  @AutoClose private final RealCluster cluster = RealCluster.of(3, 2);
  private final RealNode first = cluster.spares().get(0);
  private final RealNode second = cluster.spares().get(1);
  private final Set<String> ids = new HashSet<>();
  private String root = "";

  @Test
  void issuersServeEveryRequestAndOutliveFailures() throws IOException {
    start();
    issueEverywhere(cluster.everyone());
    checkForwardedRequests();
    checkSearch();
    untilInForceOn(5, this::useAndRevokeKey);
    checkStatusRoutes();
    checkClients();

    second.kill();
    AtomicInteger version = new AtomicInteger();
    JsonNode change =
        untilInForceOn(
            4,
            () ->
                first
                    .put(
                        "/v1/namespaces/it-sequence",
                        "{\"kind\":\"sequence\",\"description\":\"version %d\"}"
                            .formatted(version.incrementAndGet()))
                    .json());
    assertTrue(change.path("in_force_on").toString().contains(first.name()), change::toString);
    assertEquals(List.of(second.name()), change.path("still_holding").findValuesAsString("node"));

    String usedName = first.cluster().path("self").asString();
    RealNode used =
        cluster.nodes().stream()
            .filter(voter -> voter.name().equals(usedName))
            .findFirst()
            .orElseThrow();
    used.kill();
    first.await(
        RealCluster.PATIENCE,
        "forwarding again",
        () ->
            post(first, "/generate", root, "{\"namespace\":\"it-monotonic\",\"ref\":\"late\"}")
                .ok());
    issueEverywhere(List.of(first));

    assertTrue(issuers().contains(first.name()));
    first.process().terminate();
    assertEquals(0, first.process().exitCode());
    // A lease that merely expires lasts much longer than this waits.
    Awaitility.await("the lease ends")
        .atMost(RealCluster.PATIENCE)
        .until(() -> !issuers().contains(first.name()));
  }

  private void start() {
    Path certs = cluster.directory().resolve("certs");
    cluster.run("certs", "init", "--dir", certs.toString());
    cluster.run("certs", "issue", "n1", "n2", "n3", "--issuer", "--dir", certs.toString());
    for (RealNode node : cluster.everyone()) {
      boolean voter = cluster.nodes().contains(node);
      Path own = certs.resolve(voter ? node.name() : "issuer");
      String file = voter ? "node" : "issuer";
      node.flags()
          .addAll(
              List.of(
                  "--peer-tls-mode=required",
                  "--peer-tls-certificate=" + own.resolve(file + ".crt"),
                  "--peer-tls-key=" + own.resolve(file + ".key"),
                  "--peer-tls-authority=" + own.resolve("authority.crt")));
    }
    cluster.startAll();
    cluster.spares().forEach(issuer -> issuer.startIssuer(cluster.peers()));
    cluster.everyone().forEach(node -> node.awaitReady(RealCluster.PATIENCE));
    cluster.awaitAllConnected();
    cluster.putNamespaces();
    root = commandOn(cluster.node(0), "access", "enable", "-o", "plain").strip();
    cluster.everyone().forEach(node -> node.show(root));
  }

  private void issueEverywhere(List<RealNode> nodes) {
    for (RealNode node : nodes) {
      for (IdKind kind : IdKind.values()) {
        Answer answer = post(node, "/generate", root, kind.many(200));
        assertEquals(200, answer.json().path("ids").size(), answer::toString);
        answer.json().path("ids").forEach(id -> assertTrue(ids.add(kind + " " + id), id::toString));
      }
    }
  }

  private void checkStatusRoutes() {
    assertTrue(first.get("/v1/caller").json().path("root").asBoolean());
    assertTrue(
        first.get("/v1/cluster/findings").json().findValuesAsString("check").contains("limits"));
    assertEquals(
        List.of("it-monotonic"),
        first.get("/v1/namespaces?search=MONO").json().findValuesAsString("name"));
    first.await(
        RealCluster.PATIENCE,
        "the traffic of every node",
        () ->
            first
                    .get("/v1/cluster/traffic")
                    .json()
                    .path("nodes")
                    .valueStream()
                    .filter(node -> node.path("ids").asLong() > 0)
                    .count()
                == 5);
  }

  private void checkSearch() {
    assertTrue(
        post(first, "/generate", root, "{\"namespace\":\"it-monotonic\",\"ref\":\"lost one\"}")
            .ok());
    JsonNode found =
        second.call("GET", "/v1/search?q=%22lost+one%22", RealNode.showing(root), null).json();
    assertEquals("it-monotonic", found.at("/matches/0/namespace").asString(), found::toString);
    assertTrue(found.at("/matches/0/by").asString().startsWith("key:"), found::toString);
    Answer events =
        second.call(
            "GET",
            "/v1/events?order=newest&action=namespace&limit=1",
            RealNode.showing(root),
            null);
    assertEquals("namespace.created", events.json().path("action").asString());
    assertEquals("true", events.header("Tidemark-More"));
  }

  private void checkForwardedRequests() {
    Map<String, String> headers =
        Map.of("X-API-Key", root, "Idempotency-Key", "once", "X-Request-Id", "traced");
    Answer original = first.call("POST", "/generate", headers, IdKind.SEQUENCE.one());
    Answer replayed = second.call("POST", "/generate", headers, IdKind.SEQUENCE.one());
    assertEquals(200, original.status(), original::toString);
    assertEquals(original.body(), replayed.body());
    assertEquals("traced", replayed.header("X-Request-Id"));
    assertEquals("1.1 " + second.name(), replayed.header("Via"));
    assertEquals("false", replayed.header("Tidemark-Leader"));
    assertEquals(401, first.call("GET", "/v1/namespaces", Map.of(), null).status());
    assertEquals(
        503,
        first
            .call(
                "GET",
                "/v1/namespaces",
                Map.of("X-API-Key", root, "Tidemark-Client", "10.0.0.1 00"),
                null)
            .status());
    assertEquals(first.name(), first.get("/health").json().path("node").asString());
    Answer console = first.call("GET", "/console/namespaces/a%2Fb", Map.of(), null);
    assertEquals(200, console.status());
    assertNotEquals("1.1 " + first.name(), console.header("Via"));
  }

  /** A change waits only a second for the nodes, which a busy machine can exceed. */
  private static JsonNode untilInForceOn(int nodes, Callable<JsonNode> change) {
    return Awaitility.await("a change that %d nodes confirm".formatted(nodes))
        .pollInSameThread()
        .atMost(RealCluster.PATIENCE)
        .until(change, response -> response.path("in_force_on").size() == nodes);
  }

  /** Returns the response to the revocation. */
  private JsonNode useAndRevokeKey() throws IOException {
    JsonNode made =
        post(
                first,
                "/v1/keys",
                root,
                "{\"grants\":[{\"role\":\"issuer\"}],\"networks\":[\"127.0.0.7\"]}")
            .json();
    String key = made.path("key").asString();
    List<String> localAndForwarded =
        List.of("{}", "{\"namespace\":\"it-monotonic\",\"ref\":\"a\"}");
    for (String body : localAndForwarded) {
      assertEquals(200, statusFrom("127.0.0.7", key, body));
      assertEquals(
          post(cluster.node(0), "/generate", key, body).status(),
          statusFrom("127.0.0.1", key, body));
      assertNotEquals(200, statusFrom("127.0.0.1", key, body));
    }
    Answer revoked =
        first.call(
            "DELETE", "/v1/keys/" + made.path("id").asString(), RealNode.showing(root), null);
    assertEquals(200, revoked.status(), revoked::toString);
    if (revoked.json().path("still_holding").isEmpty()) {
      for (String body : localAndForwarded) {
        assertEquals(401, statusFrom("127.0.0.7", key, body));
      }
    }
    return revoked.json();
  }

  private int statusFrom(String address, String key, String body) throws IOException {
    try (Socket socket =
        new Socket(
            InetAddress.getLoopbackAddress(),
            second.httpPort(),
            InetAddress.ofLiteral(address),
            0)) {
      socket.setSoTimeout(Connection.READ_MILLIS_MAX);
      socket
          .getOutputStream()
          .write(Connection.request("POST", "/generate", RealNode.showing(key), body));
      return Integer.parseInt(
          new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII)
              .substring(9));
    }
  }

  private void checkClients() {
    command("snapshot", "save", cluster.directory().resolve("saved.snapshot").toString());
    try (TidemarkClient client = TidemarkClient.builder().urls(url(first)).apiKey(root).build()) {
      String number = client.generateFor("it-monotonic", "order-1");
      assertEquals(Optional.of(number), client.find("it-monotonic", "order-1"));
    }
  }

  private List<String> issuers() {
    RealNode voter = cluster.nodes().stream().filter(RealNode::isAlive).findFirst().orElseThrow();
    voter.put("/v1/namespaces/barrier", "{\"kind\":\"sequence\"}"); // The voter catches up.
    return voter.cluster().path("issuers").findValuesAsString("name");
  }

  private static String url(RealNode node) {
    return "http://127.0.0.1:" + node.httpPort();
  }

  /** Runs a command whose only endpoint is an issuer. */
  private String command(String... arguments) {
    return commandOn(first, arguments);
  }

  private String commandOn(RealNode node, String... arguments) {
    try (RealProcess process =
        RealProcess.start(
            cluster.directory().resolve(arguments[0] + ".log"),
            Map.of("TIDEMARK_ENDPOINTS", url(node), "TIDEMARK_API_KEY", root),
            List.of(arguments))) {
      assertEquals(0, process.exitCode(), process::output);
      return process.output();
    }
  }

  private static Answer post(RealNode node, String path, String key, String body) {
    return node.call("POST", path, RealNode.showing(key), body);
  }
}
