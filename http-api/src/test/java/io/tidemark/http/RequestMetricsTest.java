package io.tidemark.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.FunctionCounter;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RequestMetricsTest {

  private static final String GENERATE = "POST /generate HTTP/1.1\r\nHost: a\r\n";
  private static final String KEY = "X-API-Key";

  private final RunningServer server = new RunningServer();
  private Map<String, Integer> before = Map.of();

  RequestMetricsTest() throws IOException {}

  @BeforeEach
  void reset() {
    server.node.reset();
    before = countsSince(Map.of());
  }

  @AfterAll
  void close() {
    server.close();
  }

  @Test
  void repeatedRequestsAreCountedOnceEach() throws Exception {
    server.post("/generate", "");
    String requests = (GENERATE + "\r\n").repeat(198) + GENERATE + "Connection: close\r\n\r\n";
    server.rawUntilClosed(requests.getBytes(US_ASCII));

    assertEquals(Map.of("default 200", 200), countsSince(before));
  }

  @Test
  void http2StreamsAreCounted() throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      for (String path : List.of("/version", "/version", "/generate")) {
        URI uri = URI.create("http://127.0.0.1:" + server.server.port() + path);
        HttpResponse<Void> response =
            client.send(
                HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding());
        assertEquals(HttpClient.Version.HTTP_2, response.version());
      }
    }

    assertEquals(Map.of("default 200", 2, "default 405", 1), countsSince(before));
  }

  @Test
  void responsesWithoutARouteAreCounted() throws Exception {
    server.raw("GET /nothing HTTP/1.1\r\nHost: a\r\n\r\n");
    server.raw("GET / HTTP/1.1\r\nHost: a\r\nAccept: text/html\r\n\r\n");
    server.raw("not HTTP at all\r\n\r\n");
    server.post("/generate", "{");

    assertEquals(
        Map.of("default 404", 1, "default 302", 1, "_unknown 400", 1, "default 400", 1),
        countsSince(before));
  }

  @Test
  void onlyACredentialNamesATenant() throws Exception {
    Grants admin = new Grants(List.of(new Grant(Role.ADMIN, List.of(NamePattern.ANY))));
    server.node.keys.create("baker", new TenantId("bakery"), admin);
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);

    server.post("/generate", "", KEY, "baker");
    server.post("/generate?tenant=bakery", "", KEY, "root");
    server.get("/v1/namespaces?tenant=bakery", KEY, "root");
    server.get("/v1/namespaces?tenant=invented", KEY, "baker");
    server.post("/generate?tenant=invented", "", KEY, "mistyped");
    server.get("/metrics", KEY, "baker");

    assertEquals(
        Map.of("bakery 200", 3, "bakery 403", 1, "_unknown 401", 1, "_monitoring 403", 1),
        countsSince(before));
    assertTrue(
        server
            .registry
            .scrape()
            .contains("tidemark_http_requests_total{status=\"503\",tenant=\"bakery\"} 0"));
  }

  @Test
  void probesAreKeptApartFromFailedRequests() throws Exception {
    server.get("/health/liveness");
    server.node.problem = Problem.unavailable(Problem.Code.NO_QUORUM, "no quorum");
    server.post("/generate", "");
    server.get("/v1/namespaces");

    assertEquals(Map.of("_monitoring 200", 1, "default 503", 2), countsSince(before));
  }

  @Test
  void aRequestForIdsIsCountedAfterItsClientHasLeft() throws Exception {
    CompletableFuture<Boolean> left = new CompletableFuture<>();
    server.node.waiting = left::join;
    sendAndLeave(GENERATE + "\r\n");
    left.complete(true);

    await().untilAsserted(() -> assertEquals(Map.of("default 200", 1), countsSince(before)));
  }

  @Test
  void anAbandonedRequestIsCounted() throws Exception {
    sendAndLeave("PUT /v1/namespaces/a HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n{");

    await()
        .untilAsserted(() -> assertEquals(List.of(1), List.copyOf(countsSince(before).values())));
  }

  private void sendAndLeave(String request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.server.port())) {
      socket.setSoTimeout(RunningServer.REQUEST_MILLIS_MAX);
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      socket.shutdownOutput();
      socket.getInputStream().readAllBytes();
    }
  }

  private Map<String, Integer> countsSince(Map<String, Integer> earlier) {
    Map<String, Integer> counts = new HashMap<>();
    for (FunctionCounter counter :
        server.registry.get("tidemark.http.requests").functionCounters()) {
      String series = counter.getId().getTag("tenant") + " " + counter.getId().getTag("status");
      int added = (int) counter.count() - earlier.getOrDefault(series, 0);
      if (added > 0) {
        counts.put(series, added);
      }
    }
    return counts;
  }
}
