package io.tidemark.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.tidemark.node.support.certificate.TlsFiles;
import io.tidemark.node.support.outbound.OutboundTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The spans that an OpenTelemetry collector receives. */
@Tag("slow")
final class TraceExportTest {

  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final String PARENT = "00f067aa0ba902b7";

  @Test
  void sampledRequestsAreSpansOfTheirCallersTraces() throws IOException {
    try (FakeNode collector = FakeNode.answering(200, "{}")) {
      TraceExport export =
          TraceExport.started(URI.create(collector.url()), Map.of(), "n1", new OutboundTrust(null));
      export.onResponse("GET", "/v1/ids/1", 200, 7, "00-%s-%s-00".formatted(TRACE, PARENT));
      export.onResponse(
          "POST", "/v1/generate?count=2", 503, 1_500, "00-%s-%s-01".formatted(TRACE, PARENT));
      Awaitility.await().until(() -> !collector.calls().isEmpty());

      String call = collector.calls().getFirst();
      assertEquals("POST /v1/traces", call.substring(0, "POST /v1/traces".length()));
      JsonNode spans =
          new JsonMapper()
              .readTree(call.substring(call.indexOf('{')))
              .at("/resourceSpans/0/scopeSpans/0/spans");
      assertEquals(1, spans.size(), spans::toString);
      JsonNode span = spans.path(0);
      assertEquals(TRACE, span.path("traceId").asString());
      assertEquals(PARENT, span.path("parentSpanId").asString());
      assertEquals("POST /v1/generate", span.path("name").asString());
      assertEquals(
          1_500, span.path("endTimeUnixNano").asLong() - span.path("startTimeUnixNano").asLong());
      assertEquals(2, span.at("/status/code").asInt());
    }
  }

  @Test
  void aCollectorWithAPrivateCaIsTrustedThroughTheSetting(@TempDir Path directory)
      throws Exception {
    TlsFiles files = TestCertificate.in(directory);
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(files.read(), null);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    AtomicBoolean received = new AtomicBoolean();
    HttpsServer collector =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.setHttpsConfigurator(new HttpsConfigurator(tls));
    collector.createContext(
        "/v1/traces",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
          received.set(true);
        });
    collector.start();
    try {
      TraceExport.started(
              URI.create("https://127.0.0.1:" + collector.getAddress().getPort()),
              Map.of(),
              "n1",
              new OutboundTrust(files.certificate()))
          .onResponse("GET", "/v1/ids/1", 200, 7, "00-%s-%s-01".formatted(TRACE, PARENT));
      Awaitility.await().untilTrue(received);
    } finally {
      collector.stop(0);
    }
  }
}
