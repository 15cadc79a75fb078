package io.tidemark.node.register.compensation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.tidemark.core.compensation.CallAddress;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.node.cluster.tls.TestingAuthority;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.support.outbound.OutboundTrust;
import io.tidemark.node.support.outbound.PrivateServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls local servers that the test starts. */
@Isolated("Changes the default proxy selector")
final class HttpPostTest {

  private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
  private final Queue<String> received = new ConcurrentLinkedQueue<>();
  private final TestingTicker ticker = new TestingTicker();
  private volatile int status = 204;

  @AfterEach
  void stop() {
    scheduler.shutdownNow();
  }

  private HttpPost post(SSLSocketFactory tls) {
    return post(tls, InetAddress::getAllByName);
  }

  private HttpPost post(SSLSocketFactory tls, AddressGuard.Resolver resolver) {
    return new HttpPost(new AddressGuard(resolver), () -> tls, scheduler, ticker);
  }

  private <S extends HttpServer> S started(S server) throws IOException {
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          received.add(
              "%s %s %s %s"
                  .formatted(
                      exchange.getRequestMethod(),
                      exchange.getRequestURI(),
                      exchange.getRequestHeaders().getFirst("webhook-id"),
                      new String(
                          exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
          exchange.getResponseHeaders().add("Location", "/elsewhere");
          exchange.getResponseHeaders().add("retry-after", "120");
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  private static CallAddress address(HttpServer server, String scheme) {
    return CallAddress.parse(
            "%s://localhost:%d/undo?order=1".formatted(scheme, server.getAddress().getPort()))
        .orElseThrow();
  }

  @Test
  void returnsTheStatusAndFollowsNoRedirect() throws Exception {
    HttpServer server = started(HttpServer.create());
    HttpPost post = post((SSLSocketFactory) SSLSocketFactory.getDefault());
    try {
      Map<String, String> headers = Map.of("webhook-id", "cp_1");
      assertEquals(204, post.send(address(server, "http"), headers, "für").status());
      status = 307;
      assertEquals(307, post.send(address(server, "http"), headers, "{}").status());
      assertEquals(
          List.of("POST /undo?order=1 cp_1 für", "POST /undo?order=1 cp_1 {}"),
          List.copyOf(received));
    } finally {
      server.stop(0);
    }
    assertThrows(IOException.class, () -> post.send(address(server, "http"), Map.of(), "{}"));
  }

  @Test
  void noRequestIsSentIfTheDnsLookupUsedUpTheTimeout() throws Exception {
    HttpServer server = started(HttpServer.create());
    HttpPost post =
        post(
            (SSLSocketFactory) SSLSocketFactory.getDefault(),
            host -> {
              ticker.advanceMillis(HttpPost.TIME_MAX.toMillis());
              return new InetAddress[] {InetAddress.getLoopbackAddress()};
            });
    try {
      assertThrows(IOException.class, () -> post.send(address(server, "http"), Map.of(), "{}"));
      assertTrue(received.isEmpty());
    } finally {
      server.stop(0);
    }
  }

  @Test
  void theJvmProxySettingsAreIgnored() throws Exception {
    HttpServer server = started(HttpServer.create());
    HttpPost post = post((SSLSocketFactory) SSLSocketFactory.getDefault());
    Queue<URI> requested = new ConcurrentLinkedQueue<>();
    ProxySelector usual = ProxySelector.getDefault();
    ProxySelector.setDefault(
        new ProxySelector() {
          @Override
          public List<Proxy> select(URI uri) {
            requested.add(uri);
            return List.of(Proxy.NO_PROXY);
          }

          @Override
          public void connectFailed(URI uri, SocketAddress address, IOException failure) {
            throw new AssertionError(failure);
          }
        });
    try {
      assertEquals(204, post.send(address(server, "http"), Map.of(), "{}").status());
      assertEquals(List.of(), List.copyOf(requested));
    } finally {
      ProxySelector.setDefault(usual);
      server.stop(0);
    }
  }

  @Test
  void theCertificateMustMatchTheHostNameNotTheAddress(@TempDir Path directory) throws Exception {
    TestingAuthority authority = new TestingAuthority(directory);
    HttpPost post = post(new OutboundTrust(authority.file()).context().getSocketFactory());
    for (String name : List.of("localhost", "elsewhere.example")) {
      SSLContext tls = contextFor(name, authority);
      HttpsServer server = HttpsServer.create();
      server.setHttpsConfigurator(new HttpsConfigurator(tls));
      started(server);
      try {
        if (name.equals("localhost")) {
          assertEquals(204, post.send(address(server, "https"), Map.of(), "{}").status());
        } else {
          IOException refused =
              assertThrows(
                  IOException.class, () -> post.send(address(server, "https"), Map.of(), "{}"));
          assertTrue(String.valueOf(refused.getMessage()).contains("localhost"));
        }
      } finally {
        server.stop(0);
      }
    }
    assertEquals(1, received.size());
  }

  @Test
  void aFailureCarriesItsRetryAfter() throws Exception {
    HttpServer server = started(HttpServer.create());
    try {
      status = 429;
      HttpPost.Response response =
          post((SSLSocketFactory) SSLSocketFactory.getDefault())
              .send(address(server, "http"), Map.of(), "{}");
      assertEquals(429, response.status());
      assertEquals("120", response.retryAfter());
      assertTrue(response.date().endsWith("GMT"), response.date());
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aPrivateCaNeedsTheSettingAndTheFailureSaysSo(@TempDir Path directory) throws Exception {
    TestingAuthority authority = new TestingAuthority(directory);
    try (PrivateServer server = new PrivateServer(authority.https("127.0.0.1"), 200, "")) {
      CallAddress to = CallAddress.parse(server.url()).orElseThrow();
      HttpPost usual = post(new OutboundTrust(null).context().getSocketFactory());
      String detail =
          assertThrows(IOException.class, () -> usual.send(to, Map.of(), "{}")).getMessage();
      assertTrue(detail.contains("outbound_ca_file"), detail);
      assertTrue(detail.length() <= CompensationRecord.DETAIL_LENGTH_MAX, detail);
      HttpPost trusting = post(new OutboundTrust(authority.file()).context().getSocketFactory());
      assertEquals(200, trusting.send(to, Map.of(), "{}").status());
    }
  }

  @Test
  void informationalResponsesAreSkipped() throws Exception {
    assertEquals(
        new HttpPost.Response(202),
        respondedWith("HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\nHTTP/1.0 202\r\n\r\n"));
  }

  @Test
  void aResponseThatIsNotHttpOrTooLargeFailsWithoutBeingQuoted() {
    String ok = "HTTP/1.1 200 OK\r\n";
    for (String response :
        List.of(
            "",
            "SSH-2.0-secret\r\n",
            "HTTP/1.1 0 secret\r\n\r\n",
            "HTTP/1.1 999 secret\r\n\r\n",
            ok + "A: " + "secret".repeat(2_000) + "\r\n\r\n",
            ok + "A: secret\r\n".repeat(1_001) + "\r\n")) {
      String detail = assertThrows(IOException.class, () -> respondedWith(response)).getMessage();
      assertFalse(detail.contains("secret"), detail);
    }
  }

  @Test
  void aSilentReceiverIsCutOffAtTheDeadline() throws Exception {
    HttpPost post =
        post(
            (SSLSocketFactory) SSLSocketFactory.getDefault(),
            host -> {
              ticker.advanceMillis(HttpPost.TIME_MAX.toMillis() - 500);
              return new InetAddress[] {InetAddress.getLoopbackAddress()};
            });
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CallAddress to = new CallAddress(false, "localhost", server.getLocalPort(), "/");
      assertThrows(IOException.class, () -> post.send(to, Map.of(), "{}"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "https://Shop_1.example/a%20b?c=d, /a%20b?c=d, shop_1.example",
    "http://shop.example:443, /, shop.example:443",
    "http://[2001:db8::1]:81/a, /a, [2001:db8::1]:81"
  })
  void theRequestNamesThePathAndHostAsWritten(String url, String path, String host)
      throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket server = new ServerSocket(0, 1, loopback);
        Socket caller = new Socket(loopback, server.getLocalPort());
        Socket receiver = server.accept()) {
      receiver.getOutputStream().write("HTTP/1.1 204\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      PostMessages.exchange(caller, CallAddress.parse(url).orElseThrow(), Map.of(), "ü");
      caller.shutdownOutput();

      assertEquals(
          "POST %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\nContent-Length: 2\r\n\r\nü"
              .formatted(path, host),
          new String(receiver.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  private static HttpPost.Response respondedWith(String response) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket server = new ServerSocket(0, 1, loopback);
        Socket caller = new Socket(loopback, server.getLocalPort());
        Socket receiver = server.accept()) {
      receiver.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
      receiver.shutdownOutput();
      return PostMessages.exchange(
          caller, new CallAddress(false, "localhost", 80, "/"), Map.of(), "");
    }
  }

  /** Presents a certificate for a host name. */
  private static SSLContext contextFor(String name, TestingAuthority authority) throws Exception {
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(authority.https(name).read(), null);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), null, null);
    return context;
  }
}
