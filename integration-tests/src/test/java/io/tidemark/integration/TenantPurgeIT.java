package io.tidemark.integration;

import static io.tidemark.integration.DocumentHistory.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.state.View;
import io.tidemark.core.tenant.TenantTable;
import io.tidemark.core.value.TenantId;
import io.tidemark.crypto.MasterKey;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.MemoryStore;
import io.tidemark.tools.CommandRun;
import io.tidemark.tools.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import tools.jackson.databind.JsonNode;

/**
 * Suspends, resumes, deletes and purges a tenant of an encrypted cluster with an issuer. {@code
 * -Dtidemark.test.documents} sets the tenant's size.
 */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class TenantPurgeIT {

  /** The purge must last long enough for a rotation and a kill. */
  private static final int DOCUMENTS = Integer.getInteger("tidemark.test.documents", 30_000);

  private static final Duration PATIENCE = RealCluster.PATIENCE.plusMillis(3L * DOCUMENTS);
  private static final TenantId LEAVING = new TenantId("leaving");
  private static final String TENANT = "/v1/tenants/" + LEAVING;
  private static final String ERASED_REF = "zq7xk4-erased-";
  private static final String KEPT_REF = "w9vj2m-retained-";
  private static final String TRANSACTION = "{\"reserve\":[{\"namespace\":\"invoices\"}]}";
  private static final Map<String, String> NAMESPACES =
      Map.of(
          "invoices",
          DocumentHistory.RULE,
          "imported",
          DocumentHistory.RULE,
          "orders",
          "{\"kind\":\"sequence\"}",
          "files",
          "{\"kind\":\"uuid7\"}");

  @AutoClose private final RealCluster cluster = RealCluster.of(3, 1);
  private final ClusterEncryption encryption = new ClusterEncryption(cluster);
  private final int firstRedisPort = FreePorts.row(4);
  private Map<String, String> root;
  private Map<String, String> leaving;
  private JsonNode leavingKey;

  @Test
  void aTenantIsSuspendedAndThenPurgedThroughARotationAndAKill() throws Exception {
    timed("start", this::start);
    leavingKey = createTenant(LEAVING.value());
    leaving = RealNode.showing(leavingKey.required("key").asString());
    // This name sorts first, so its scans end at the deleted rows.
    var other = RealNode.showing(createTenant("bystander").required("key").asString());
    timed("suspension", () -> suspendAndResume(other));
    timed("import", this::importDocuments);
    deleteTenant();
    assertEquals(Set.of("erased ref", "its hash"), search(backUp(cluster.node(0))));

    try (RefSender sender = new RefSender(cluster.everyone(), other, KEPT_REF)) {
      RealNode killed = purgeThroughFaults();
      timed("recovery", () -> recover(killed));
      sender.stopAndCheck(killed);
    }
    timed("backups", this::compareBackups);
    assertEquals("tenant_in_use", cluster.node(0).put(TENANT, "{}").code());
  }

  private void start() throws IOException {
    Path rootKey = cluster.directory().resolve("root.key");
    assertEquals(0, CommandRun.run("access", "draw", rootKey.toString()).exit());
    String key = Files.readString(rootKey).strip();
    root = RealNode.showing(key);
    encryption.useKeys(MasterKey.generate());
    for (RealNode node : cluster.everyone()) {
      node.show(key);
      node.flags().addAll(List.of("--redis", "127.0.0.1:" + redisPort(node)));
    }
    for (RealNode node : cluster.nodes()) {
      node.flags().addAll(List.of("--root-key-file", rootKey.toString()));
      // A change of the key has to fill a log segment.
      node.variables().put("TIDEMARK_LIMITS_LOG_SEGMENT_BYTES", "1048576");
    }
    cluster.startAll();
    cluster.awaitAllReady();
    RealNode issuer = cluster.spares().getFirst();
    issuer.variables().clear(); // It has no use for the master key.
    issuer.startIssuer(cluster.peers());
    issuer.awaitReady(RealCluster.PATIENCE);
    cluster.awaitAllConnected();
  }

  /** Returns its administrator's key. */
  private JsonNode createTenant(String name) {
    ok(cluster.node(0).put("/v1/tenants/" + name, "{}"));
    NAMESPACES.forEach((namespace, rule) -> cluster.put(namespace + "?tenant=" + name, rule));
    return post(
        "/v1/keys", root, "{\"tenant\":\"%s\",\"grants\":[{\"role\":\"admin\"}]}".formatted(name));
  }

  private void suspendAndResume(Map<String, String> other) {
    Map<RealNode, Jedis> connections = new HashMap<>();
    try {
      // Each node gets a range in memory, and a connection that is already authenticated.
      for (RealNode node : cluster.everyone()) {
        Jedis redis = new Jedis("127.0.0.1", redisPort(node), Connection.READ_MILLIS_MAX);
        connections.put(node, redis);
        redis.auth(leavingKey.required("key").asString());
        assertServed(node, redis);
      }
      List<JsonNode> issued = ids(idempotentRequests(cluster.node(0), "early"));
      ok(cluster.node(0).call("PUT", "/v1/transactions/open", leaving, TRANSACTION));

      changeState("suspend", "suspended");
      post("/v1/transactions/open/commit", leaving, "{}");
      connections.forEach((node, redis) -> {
        assertRefused(node, redis);
        assertEquals(issued, ids(idempotentRequests(node, "early")), node.name());
        ok(node.call("PUT", "/v1/transactions/open", leaving, TRANSACTION));
        ok(node.call("GET", "/v1/namespaces/invoices/documents", leaving, null));
        ok(node.call("POST", "/generate", other, "{}"));
      });

      changeState("resume", "active");
      for (RealNode node : cluster.everyone()) {
        idempotentRequests(node, "late").forEach(DocumentHistory::ok);
      }
      connections.forEach(this::assertServed);
    } finally {
      connections.values().forEach(Jedis::close);
    }
  }

  /** Repeats the request until it is in force on every node. */
  private void changeState(String action, String state) {
    await(
        state + " everywhere",
        () -> {
          JsonNode changed = post(TENANT + "/" + action, root, "");
          assertEquals(state, changed.required("state").asString());
          return changed.required("still_holding").isEmpty();
        });
  }

  private void assertServed(RealNode node, Jedis redis) {
    plainRequests(node).forEach(DocumentHistory::ok);
    assertTrue(redis.incr("orders") > 0);
  }

  private void assertRefused(RealNode node, Jedis redis) {
    List<Answer> answers = new ArrayList<>(plainRequests(node));
    answers.addAll(idempotentRequests(node, "late"));
    answers.add(node.call("PUT", "/v1/transactions/new", leaving, TRANSACTION));
    answers.add(node.call("PUT", "/v1/namespaces/new", leaving, DocumentHistory.RULE));
    for (Answer answer : answers) {
      assertEquals(
          "403 tenant_suspended", answer.status() + " " + answer.code(), node + ": " + answer);
    }
    for (String counter : List.of("orders", "new")) {
      String error = assertThrows(JedisDataException.class, () -> redis.incr(counter)).getMessage();
      assertTrue(error.startsWith("ERR tenant_suspended"), node + ": " + error);
    }
  }

  private List<Answer> plainRequests(RealNode node) {
    return List.of(
        node.call("POST", "/generate", leaving, "{}"),
        node.call("POST", "/generate", leaving, "{\"namespace\":\"orders\"}"),
        node.call("POST", "/generate", leaving, "{\"namespace\":\"files\"}"));
  }

  /** Sends a ref and an idempotency key to each kind of namespace. */
  private List<Answer> idempotentRequests(RealNode node, String name) {
    List<Answer> answers = new ArrayList<>();
    for (String namespace : List.of("invoices", "orders", "files")) {
      String byRef =
          "{\"namespace\":\"%s\",\"ref\":\"%s\"}".formatted(namespace, ERASED_REF + name);
      answers.add(node.call("POST", "/generate", leaving, byRef));
      Map<String, String> keyed = new HashMap<>(leaving);
      keyed.put("Idempotency-Key", namespace + "-" + name);
      answers.add(
          node.call("POST", "/generate", keyed, "{\"namespace\":\"%s\"}".formatted(namespace)));
    }
    return answers;
  }

  private static List<JsonNode> ids(List<Answer> answers) {
    return answers.stream().map(answer -> ok(answer).required("id")).toList();
  }

  /** Imports are the cheapest way to add documents. They can be repeated after an election. */
  private void importDocuments() {
    RealNode node = cluster.awaitLeader();
    for (int first = 1; first <= DOCUMENTS; first += RegisterCommand.Import.ROWS_MAX) {
      String body =
          IntStream.rangeClosed(first, DOCUMENTS)
              .limit(RegisterCommand.Import.ROWS_MAX)
              .mapToObj(id -> "{\"id\":\"" + id + "\",\"ref\":\"" + ERASED_REF + id + "\"}")
              .collect(Collectors.joining(",", "{\"documents\":[", "]}"));
      ok(
          untilAvailable(
              () -> node.call("POST", "/v1/namespaces/imported/documents/import", leaving, body)));
    }
  }

  private void deleteTenant() {
    RealNode node = cluster.node(0);
    for (String namespace : NAMESPACES.keySet()) {
      ok(node.call("DELETE", "/v1/namespaces/" + namespace, leaving, null));
    }
    String key = leavingKey.required("id").asString();
    ok(node.call("DELETE", "/v1/keys/%s?tenant=%s".formatted(key, LEAVING), root, null));
    ok(node.call("DELETE", TENANT, root, null));
  }

  /** The rotation comes first, because it needs all members. Returns the killed node. */
  private RealNode purgeThroughFaults() {
    JsonNode formerKey = encryption.status().required("data_key_id");
    long begun = System.nanoTime();
    post(TENANT + "/purge", root, "");
    await("a full command", () -> purgedRows(cluster.node(0)) >= 500);
    encryption.rotateDataKey();
    Measured.print("rows_at_rotation", purgedRows(cluster.node(0)));

    RealNode leader = cluster.awaitLeader();
    leader.kill();
    RealNode survivor = cluster.others(leader).getFirst();
    int rowsAtKill = purgedRows(survivor);
    Measured.print("rows_at_kill", rowsAtKill);

    await("purged", () -> tenant(survivor).required("state").asString().equals("purged"));
    Measured.print("purge_millis", Bounds.millisSince(begun));
    int rows = purgedRows(survivor);
    Measured.print("rows", rows);
    assertTrue(rows >= 2 * DOCUMENTS, "a document has at least two rows");
    assertTrue(rows - rowsAtKill > 500, "the documents were gone before the rotation and the kill");
    assertNotEquals(formerKey, ok(survivor.get("/v1/cluster/encryption")).required("data_key_id"));
    return leader;
  }

  private void recover(RealNode killed) {
    cluster.start(killed);
    killed.awaitReady(PATIENCE);
    await(
        "the rotation is complete",
        () -> killed.get("/v1/cluster/encryption").json().path("complete").asBoolean());
  }

  private static int purgedRows(RealNode node) {
    return tenant(node).required("purged_rows").asInt();
  }

  private static JsonNode tenant(RealNode node) {
    return ok(untilAvailable(() -> node.get(TENANT + "?include_deleted=true")));
  }

  /** Each backup adds an event, so only the tenants' tables can be equal. */
  private void compareBackups() throws IOException {
    List<List<Object>> replicas = new ArrayList<>();
    for (RealNode node : cluster.nodes()) {
      Path backup = backUp(node);
      assertEquals(Set.of("kept ref"), search(backup), node.name());
      try (MemoryStore store = new MemoryStore()) {
        SnapshotFile.load(backup, store);
        replicas.add(store.read(TenantPurgeIT::remainingRows));
      }
    }
    assertEquals(1, Set.copyOf(replicas).size(), "different states");
    for (JsonNode member : cluster.node(0).cluster().required("members")) {
      assertTrue(member.path("history_differs_from").isEmpty(), member::toString);
    }
  }

  private static List<Object> remainingRows(View view) {
    List<Object> rows = new ArrayList<>();
    view.table(DeletedTenant.TABLE).scanAll((_, row) -> rows.add(row));
    for (TenantTable<?, ?> table : TenantTable.PURGED) {
      table.scan(
          view, LEAVING, null, (key, _) -> fail("%s still has %s".formatted(table.id(), key)));
      view.table(table.id()).scanAll((key, row) -> rows.add(List.of(key, row)));
    }
    return rows;
  }

  private Path backUp(RealNode node) throws IOException {
    Path file = cluster.directory().resolve("plaintext.snapshot");
    String url =
        "http://127.0.0.1:%d/v1/cluster/snapshot?plaintext=true".formatted(node.httpPort());
    URLConnection download = URI.create(url).toURL().openConnection();
    download.setReadTimeout((int) PATIENCE.toMillis());
    root.forEach(download::setRequestProperty);
    try (InputStream in = download.getInputStream()) {
      Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
    }
    return file;
  }

  private static Set<String> search(Path backup) throws IOException {
    ByteSearch search = new ByteSearch();
    search.addText("erased ref", ERASED_REF);
    search.addHash("its hash", ERASED_REF + "early");
    search.addText("kept ref", KEPT_REF);
    try (InputStream in = Files.newInputStream(backup)) {
      return search.inStream(in);
    }
  }

  private int redisPort(RealNode node) {
    return firstRedisPort + cluster.everyone().indexOf(node);
  }

  private JsonNode post(String path, Map<String, String> headers, String body) {
    return ok(cluster.node(0).call("POST", path, headers, body));
  }

  private static Answer untilAvailable(Callable<Answer> request) {
    return Awaitility.await()
        .atMost(RealCluster.PATIENCE)
        .pollDelay(Duration.ZERO)
        .until(request, answer -> answer.status() != 503);
  }

  private static void await(String what, Callable<Boolean> condition) {
    Awaitility.await(what).atMost(PATIENCE).pollDelay(Duration.ZERO).until(condition);
  }

  private interface Step {
    void run() throws IOException;
  }

  private static void timed(String name, Step step) throws IOException {
    long begun = System.nanoTime();
    step.run();
    Measured.print(name + "_millis", Bounds.millisSince(begun));
  }
}
