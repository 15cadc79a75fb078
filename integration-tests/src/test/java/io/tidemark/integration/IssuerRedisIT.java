package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.tools.CommandRun;
import io.tidemark.tools.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.params.SetParams;

/** Tests the Redis port of a real issuer, whose voter has none and enforces access control. */
@Tag("slow")
final class IssuerRedisIT {

  /** Differs from the address that the issuer calls the voter from. */
  private static final String CLIENT_HOST = "127.0.0.7";

  private static RealCluster cluster;
  private static RealProcess issuer;
  private static int redisPort;

  @BeforeAll
  static void startAVoterAndAnIssuer() throws IOException {
    cluster = RealCluster.of(1);
    Path rootKey = cluster.directory().resolve("root.key");
    assertEquals(0, CommandRun.run("access", "draw", rootKey.toString()).exit());
    voter().flags().addAll(List.of("--root-key-file", rootKey.toString()));
    voter().show(Files.readString(rootKey).strip());
    cluster.startAll();
    redisPort = FreePorts.row(2);
    issuer =
        RealProcess.start(
            cluster.directory().resolve("issuer.log"),
            Map.of("TIDEMARK_JAVA_OPTS", "-XX:TieredStopAtLevel=1"),
            List.of(
                "issuer",
                "--name",
                "i1",
                "--peers",
                cluster.peers(),
                "--redis",
                "127.0.0.1:" + redisPort,
                "--http",
                "127.0.0.1:" + (redisPort + 1)));
    cluster.awaitAllReady();
    Awaitility.await("the issuer reports that it has loaded")
        .atMost(RealCluster.PATIENCE)
        .ignoreExceptions()
        .until(() -> {
          try (Jedis redis = connect(voter().key())) {
            return redis.info().contains("loading:0") && redis.exists("default");
          }
        });
  }

  @AfterAll
  static void stop() {
    try (var _ = cluster;
        var _ = issuer) {
      issuer.terminate();
      assertEquals(0, issuer.exitCode(), issuer::output);
    }
  }

  @Test
  void keysAreCreatedReadAndIncremented() {
    try (Jedis redis = connect(voter().key())) {
      assertNull(redis.get("order:id"));
      assertFalse(redis.exists("order:id"));
      assertEquals(1, redis.incr("order:id"));
      assertEquals(11, redis.incrBy("order:id", 10));
      assertEquals(
          "12",
          voter()
              .call(
                  "POST",
                  "/generate",
                  RealNode.showing(voter().key()),
                  "{\"namespace\":\"order.id\"}")
              .json()
              .path("id")
              .asString());
      assertEquals("12", redis.get("order:id"));
      assertEquals("string", redis.type("order:id"));

      assertEquals("OK", redis.set("invoice", "48211"));
      assertNull(redis.set("invoice", "7", SetParams.setParams().nx()));
      assertEquals(48_212, redis.incr("invoice"));
      assertError("ERR namespace invoice exists", () -> redis.set("invoice", "7"));
      assertError("WRONGTYPE", () -> redis.incr("default"));

      assertEquals("OK", redis.set("Order:Id", "500", SetParams.setParams().nx()));
      assertEquals(501, redis.incr("Order:Id"));
      assertEquals("12", redis.get("order:id"));

      assertEquals(1, redis.incr("shops/42"));
      assertEquals("OK", redis.set("shops/42", "9000"));
      assertError("ERR namespace shops.42-", () -> redis.set("shops/42", "9000"));
      assertEquals(9_001, redis.incr("shops/42"));
    }
  }

  @Test
  void transactionsWork() {
    try (Jedis redis = connect(voter().key());
        var transaction = redis.multi()) {
      transaction.set("dated", "0", SetParams.setParams().nx());
      transaction.incrBy("dated", 5);
      transaction.expire("dated", 60);
      transaction.get("dated");
      assertEquals(List.of("OK", 5L, 1L, "5"), transaction.exec());
    }
  }

  @Test
  void hashesWorkWithTheClientsPermissions() {
    try (Jedis app = connect(newKey("--role", "counter", "--namespace", "rooms*"));
        Jedis root = connect(voter().key())) {
      assertNull(app.hget("rooms", "a"));
      assertEquals(5, app.hincrBy("rooms", "a", 5));
      assertEquals(1, app.hincrBy("Rooms", "a", 1));
      assertEquals(2, app.hset("rooms", Map.of("b", "20", "ü/+ ?", "30")));
      assertEquals(0, app.hsetnx("rooms", "b", "99"));
      assertError("NOPERM", () -> app.hset("rooms", "b", "99"));
      assertError("NOPERM", () -> app.hdel("rooms", "b"));
      assertError("WRONGTYPE", () -> app.incr("rooms"));
      assertEquals(0, root.hset("rooms", "b", "99"));
      assertEquals(1, root.hdel("rooms", "a"));
      try (var transaction = app.multi()) {
        transaction.hincrBy("rooms", "a", 2);
        transaction.hincrBy("rooms", "b", 1);
        assertEquals(List.of(7L, 100L), transaction.exec());
      }
      assertEquals(List.of("30", "7"), app.hmget("rooms", "ü/+ ?", "a"));

      var first = app.hscan("rooms", "0", new ScanParams().count(2));
      var second = app.hscan("rooms", first.getCursor());
      assertEquals(List.of(2, 1), List.of(first.getResult().size(), second.getResult().size()));
      assertTrue(second.isCompleteIteration());
    }
  }

  @Test
  void theLargestListOfSeriesIsForwardedWithItsIdempotencyKey() throws Exception {
    cluster.put("inbox", "{\"kind\":\"sequence\",\"series_counter\":\"unprinted\"}");
    String prefix = "€".repeat(252);
    String names =
        IntStream.range(0, 1_000)
            .mapToObj(i -> "\"%s%03d\"".formatted(prefix, i))
            .collect(Collectors.joining(","));
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:%d/generate?namespace=inbox".formatted(redisPort + 1)))
            .headers(
                "X-API-Key", voter().key(), "Idempotency-Key", "fan-out", "Accept", "text/plain")
            .timeout(RealCluster.PATIENCE)
            .POST(BodyPublishers.ofString("{\"series\":[" + names + "]}"))
            .build();

    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        Jedis redis = connect(voter().key())) {
      for (int attempt = 0; attempt < 2; attempt++) {
        assertEquals("1\n".repeat(1_000), client.send(request, BodyHandlers.ofString()).body());
      }
      assertEquals(2, redis.hincrBy("inbox", prefix + "999", 1));
    }
  }

  @Test
  void aDeletedKeyContinuesAboveItsNumbers() {
    try (Jedis redis = connect(voter().key())) {
      assertEquals(5, redis.incrBy("deleted", 5));
      assertEquals(6, redis.incr("deleted"));
      delete("deleted");
      assertFalse(redis.exists("deleted"));
      assertEquals(7, redis.incr("deleted"));
    }
  }

  @Test
  void aDeletedKeyKeepsItsSeed() {
    try (Jedis redis = connect(voter().key())) {
      assertEquals("OK", redis.set("seeded", "48211"));
      delete("seeded");
      assertEquals(48_212, redis.incr("seeded"));
      delete("seeded");
      assertEquals("OK", redis.set("seeded", "50000"));
      assertEquals(50_001, redis.incr("seeded"));
    }
  }

  private void delete(String name) {
    assertTrue(
        voter()
            .call("DELETE", "/v1/namespaces/" + name, RealNode.showing(voter().key()), null)
            .ok());
  }

  @Test
  void aKeyThatMayOnlyIssueUsesExistingCounters() {
    cluster.put("ranged", "{\"kind\":\"sequence\"}");
    try (Jedis redis = connect(newKey("--role", "issuer"))) {
      assertEquals("OK", redis.set("ranged", "0"));
      assertEquals(1, redis.incr("ranged"));
      assertEquals(1, redis.expire("ranged", 60));
      assertEquals(-1, redis.ttl("ranged"));
      assertError("NOPERM", () -> redis.get("ranged"));
      assertError("NOPERM", () -> redis.incr("missing"));
    }
    try (Jedis redis = new Jedis("127.0.0.1", redisPort)) {
      assertError("NOAUTH", () -> redis.incr("ranged"));
    }
  }

  @Test
  void theRoleCounterCreatesKeysButRaisesNone() {
    try (Jedis redis = connect(newKey("--role", "counter", "--namespace", "chat.*"))) {
      assertEquals("PONG", redis.ping());
      assertEquals(1, redis.incr("chat:1"));
      assertEquals("OK", redis.mset("chat:2", "20", "chat:3", "30"));
      assertError("NOPERM", () -> redis.set("chat:2", "99"));
      assertEquals(List.of("1", "20", "30"), redis.mget("chat:1", "chat:2", "chat:3"));
    }
  }

  @Test
  void theVoterSeesTheTenantAndTheAddressOfTheClient() throws IOException {
    assertTrue(voter().put("/v1/tenants/acme", "{}").ok());
    String key = newKey("--role", "admin", "--tenant", "acme", "--network", CLIENT_HOST + "/32");
    try (Socket socket =
            new Socket(
                InetAddress.getLoopbackAddress(),
                redisPort,
                InetAddress.ofLiteral(CLIENT_HOST),
                0);
        Jedis redis = new Jedis(() -> socket)) {
      redis.auth(key);
      assertEquals(1, redis.incr("theirs"));
    }
    assertTrue(voter().get("/v1/namespaces/theirs?tenant=acme").ok());
    assertFalse(voter().get("/v1/namespaces/theirs").ok());
  }

  private static RealNode voter() {
    return cluster.node(0);
  }

  private static Jedis connect(String key) {
    return new Jedis(
        new HostAndPort("127.0.0.1", redisPort),
        DefaultJedisClientConfig.builder()
            .password(key)
            .timeoutMillis((int) RealCluster.PATIENCE.toMillis())
            .build());
  }

  private static String newKey(String... options) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "key",
                "create",
                "-o",
                "plain",
                "--endpoints",
                "127.0.0.1:" + voter().httpPort(),
                "--api-key-file",
                cluster.directory().resolve("root.key").toString()));
    arguments.addAll(List.of(options));
    CommandRun run = CommandRun.run(arguments.toArray(String[]::new));
    assertEquals(0, run.exit(), run.err());
    return run.out().strip();
  }

  private static void assertError(String prefix, Executable command) {
    String error = assertThrows(JedisDataException.class, command).getMessage();
    assertTrue(error.startsWith(prefix), error);
  }
}
