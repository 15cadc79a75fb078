package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.capacity.ClientLimits;
import io.tidemark.http.console.ConsoleConfig;
import io.tidemark.http.edge.CorsPolicy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One client misbehaves on real sockets, and others from the same address are still served. */
@Tag("slow")
final class FaultyClientsTest {
  private static final ClientLimits LIMITS = new ClientLimits(63, 9, 100, 8 << 20);
  private static final String BATCH = "/generate?count=10000";

  private final RunningServer server =
      new RunningServer(null, CorsPolicy.NONE, new ConsoleConfig(true), LIMITS);
  private final List<Socket> sockets = new ArrayList<>();

  FaultyClientsTest() throws IOException {}

  @AfterEach
  void everythingIsFreedWhenTheClientsLeave() throws IOException {
    try (server) {
      for (Socket socket : sockets) {
        socket.close();
      }
      await(() -> gauge("tidemark.client.buffered.bytes") == 0 && waiting("batch") == 0);
    }
  }

  @Test
  void leakedConnectionsMakeRoomForNewOnes() throws Exception {
    for (int i = 0; i < 3 * LIMITS.connectionsMax(); i++) {
      sendAndStall("");
    }
    assertNewClientsAreServed();
    assertTrue(gauge("tidemark.http.connections") <= gauge("tidemark.http.connections.max"));
    await(() -> disconnects("connection_limit") >= 2 * LIMITS.connectionsMax());
  }

  @Test
  void pipelinedBatchesThatNobodyReadsEndInADisconnect() throws Exception {
    for (int i = 0; i < 16; i++) {
      sendAndStall(head("POST " + BATCH, "").repeat(40));
    }
    await(() -> disconnects("stalled") > 0);
    assertNewClientsAreServed();
    assertEquals(0, disconnects("memory_limit"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST /generate", "PUT /v1/leases/job"})
  void halfSentBodiesStayWithinTheLimit(String target) throws Exception {
    for (int i = 0; i < 20; i++) {
      try {
        sendAndStall(head(target, "Content-Length: 1000000\r\n") + " ".repeat(900_000));
      } catch (IOException e) {
        // Disconnected while it was still sending.
      }
    }
    await(() -> disconnects("memory_limit") + disconnects("stalled") >= 11);
    assertNewClientsAreServed();
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void aClientThatReadsGetsMoreThanTheLimitAtOnce(HttpClient.Version version) throws Exception {
    HttpRequest batch =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.server.port() + BATCH))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    try (HttpClient client = HttpClient.newBuilder().version(version).build()) {
      assertEquals(version, client.send(batch, BodyHandlers.discarding()).version());
      for (var response :
          Stream.generate(() -> client.sendAsync(batch, BodyHandlers.discarding()))
              .limit(50)
              .toList()) {
        assertEquals(200, response.get(1, TimeUnit.MINUTES).statusCode());
      }
    }
  }

  @Test
  void oneTenantsLeaseWaitsLeaveRoomForEverythingElse() throws Exception {
    Grants admin = new Grants(List.of(new Grant(Role.ADMIN)));
    server.node.keys.create("loud", new TenantId("loud"), admin);
    server.node.keys.create("quiet", new TenantId("quiet"), admin);
    String token =
        server
            .put("/v1/leases/job", "{\"holder\":\"a\",\"ttl\":\"1h\"}", as("loud"))
            .json()
            .path("token")
            .asString();
    String lease = "/v1/leases/job?token=" + token;
    for (int i = 0; i < 20; i++) {
      sendAndStall(head("GET " + lease + "&wait=30s", "Authorization: Bearer loud\r\n"));
    }
    await(() -> waiting("long_poll") == 8);

    assertProblem(server.get(lease + "&wait=30s", as("loud")), 503, "overloaded");
    assertProblem(server.get(lease + "&wait=30s", as("quiet")), 404, "lease_not_found");
    assertEquals(200, server.delete(lease, as("loud")).status());
    await(() -> waiting("long_poll") == 0);
  }

  @Test
  void aRequestRunsOnlyIfThereIsMemoryForItsBody() throws Exception {
    ClientLimits limits = new ClientLimits(63, 9, 100, 2 << 20);
    String padding = " ".repeat(limits.bodyBytesMax() / 2);
    String body = "{\"holder\":\"a\",\"ttl\":\"1h\"}" + padding;
    try (var small = new RunningServer(null, CorsPolicy.NONE, new ConsoleConfig(true), limits)) {
      assertProblem(small.put("/v1/leases/job", body + padding), 503, "overloaded");
      assertTrue(small.put("/v1/leases/first", body).json().has("token"));
      assertTrue(small.put("/v1/leases/second", body).json().has("token"));
    }
  }

  @Test
  void operatorsAreServedWhenTheirOwnTenantHasUsedUpItsShare() throws Exception {
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
    server.node.keys.create("loud", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.ISSUER))));
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    server.node.waiting = release::join;
    try {
      for (int i = 0; i < LIMITS.blockingMax(); i++) {
        sendAndStall(head("POST /generate", "Authorization: Bearer loud\r\n"));
      }
      await(() -> waiting("blocking") == 56);

      assertProblem(server.get("/v1/namespaces", as("root")), 503, "overloaded");
      assertEquals(200, server.get("/metrics", as("root")).status());
      assertEquals(
          200, server.delete("/v1/keys/" + NamedKeys.key("loud").id(), as("root")).status());
    } finally {
      release.complete(true);
    }
  }

  private void assertNewClientsAreServed() throws IOException {
    for (String target : List.of("GET /health", "GET /metrics", "POST /generate")) {
      String response = server.raw(head(target, ""));
      assertTrue(response.startsWith("HTTP/1.1 200"), response);
    }
  }

  private void sendAndStall(String bytes) throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(4 << 10);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.server.port()));
    socket.getOutputStream().write(bytes.getBytes(US_ASCII));
  }

  private static String head(String target, String headers) {
    return target + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n";
  }

  private static String[] as(String key) {
    return new String[] {"Authorization", "Bearer " + key};
  }

  private double gauge(String name, String... tags) {
    return server.registry.get(name).tags(tags).gauge().value();
  }

  private double waiting(String kind) {
    return gauge("tidemark.client.waiting.requests", "kind", kind);
  }

  private double disconnects(String reason) {
    return server
        .registry
        .get("tidemark.client.disconnects")
        .tag("reason", reason)
        .counter()
        .count();
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(condition);
  }
}
