package io.tidemark.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.node.support.outbound.OutboundProxies;
import io.tidemark.node.support.outbound.OutboundTrust;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class TraceCollectorTest {

  private static final int DISCONNECT = 0;

  private final List<String> received = new CopyOnWriteArrayList<>();
  private final List<Long> pauses = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private String retryAfter = "";
  private String body = "{}";

  @Test
  void transientFailuresAreRetriedWithTheSameRequestAndGrowingPauses() throws Exception {
    assertTrue(deliver(DISCONNECT, 429, 502, 503, 504, 200));
    assertEquals(Collections.nCopies(6, "secret batch"), received);
    for (int i = 0; i < 5; i++) {
      assertTrue(pauses.get(i) >= 500L << i && pauses.get(i) < 1_000L << i, pauses::toString);
    }
  }

  @Test
  void retryAfterIsHonouredAndAttemptsAreLimited() throws Exception {
    retryAfter = "45";
    assertFalse(deliver(503));
    assertEquals(Collections.nCopies(9, 45_000L), pauses);
  }

  @Test
  void otherFailuresAndPartialSuccessesAreNotRetried() throws Exception {
    body = "{\"partialSuccess\":{\"rejectedSpans\":\"1\"}}";
    for (int status : List.of(200, 400, 401, 413, 500)) {
      assertFalse(deliver(status));
    }
    assertEquals(List.of(), pauses);
  }

  @Test
  void theStatusDecidesIfTheBodyIsTooLarge() throws Exception {
    body = "x".repeat(100_000);
    assertTrue(deliver(200));
    assertEquals(List.of(), pauses);
  }

  @Test
  void aCollectorIsReachedThroughTheProxy() throws Exception {
    HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    proxy.createContext("/v1/traces", exchange -> respond(exchange, 200));
    proxy.start();
    try {
      OutboundProxies proxies =
          new OutboundProxies(
              Map.of("HTTP_PROXY", "127.0.0.1:" + proxy.getAddress().getPort()), new Properties());
      URI url = URI.create("http://collector.test:4318");
      assertTrue(
          new TraceCollector(
                  url, Map.of("api-key", "secret"), new OutboundTrust(null), proxies, pauses::add)
              .deliver("batch"));
      assertEquals(List.of("secret batch"), received);
    } finally {
      proxy.stop(0);
    }
  }

  @Test
  void headersArePercentDecodedAndThoseForTracesReplaceTheGeneralOnes() {
    assertEquals(
        Map.of("a", "Basic x+y==", "b", "1,2"), headers(" a = Basic%20x+y== ,b=1%2C2,", ""));
    assertEquals(Map.of("b", "2"), headers("a=1", "b=2"));
    assertEquals(List.of(), warnings);
  }

  @Test
  void invalidHeadersAreReportedWithoutTheirText() {
    assertEquals(
        Map.of("c", "1"),
        headers("secret,a: secret=,a=secret%0Ax,b=secret%,Host=secret,=secret,c=1", ""));
    assertEquals(6, warnings.size());
    assertFalse(warnings.toString().contains("secret"), warnings::toString);
  }

  private Map<String, String> headers(String general, String traces) {
    return CollectorHeaders.read(
        Map.of(CollectorHeaders.GENERAL, general, CollectorHeaders.TRACES, traces), warnings::add);
  }

  /** Delivers a batch to a collector that responds with these statuses, and repeats the last. */
  private boolean deliver(int... statuses) throws Exception {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/v1/traces",
        exchange -> respond(exchange, statuses[Math.min(received.size(), statuses.length - 1)]));
    server.start();
    try {
      URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
      return new TraceCollector(
              url,
              Map.of("api-key", "secret"),
              new OutboundTrust(null),
              OutboundProxies.SYSTEM,
              pauses::add)
          .deliver("batch");
    } finally {
      server.stop(0);
    }
  }

  private void respond(HttpExchange exchange, int status) throws IOException {
    try (exchange) {
      String batch = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      received.add(exchange.getRequestHeaders().getFirst("api-key") + " " + batch);
      if (status != DISCONNECT) {
        exchange.getResponseHeaders().set("Retry-After", retryAfter);
        exchange.sendResponseHeaders(status, body.length());
        exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
      }
    }
  }
}
