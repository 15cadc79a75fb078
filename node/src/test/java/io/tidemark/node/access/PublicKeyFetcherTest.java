package io.tidemark.node.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.node.cluster.tls.TestingAuthority;
import io.tidemark.node.support.outbound.OutboundProxies;
import io.tidemark.node.support.outbound.OutboundTrust;
import io.tidemark.node.support.outbound.PrivateServer;
import io.tidemark.node.support.outbound.TunnelProxy;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PublicKeyFetcherTest {

  @TempDir private Path directory;

  private static void assertFails(PublicKeyFetcher fetch, String url, String reason) {
    String message =
        assertThrows(PublicKeyFetcher.FailedException.class, () -> fetch.at(url)).getMessage();
    assertTrue(message.contains(url) && message.contains(reason), message);
  }

  @Test
  void aPrivateCaIsTrustedOnceItIsInTheFileAndABadFileChangesNothing() throws Exception {
    TestingAuthority authority = new TestingAuthority(directory);
    Path file = new TestingAuthority(directory.resolve("other")).file();
    String keys = new JWKSet(new ECKeyGenerator(Curve.P_256).generate()).toString();
    PublicKeyFetcher fetch = new PublicKeyFetcher(new OutboundTrust(file));
    try (PrivateServer tokenIssuer = new PrivateServer(authority.https("127.0.0.1"), 200, keys)) {
      assertFails(
          new PublicKeyFetcher(new OutboundTrust(null)), tokenIssuer.url(), "outbound_ca_file");
      assertFails(fetch, tokenIssuer.url(), "outbound_ca_file");
      Files.writeString(file, Files.readString(file) + Files.readString(authority.file()));
      assertEquals(1, fetch.at(tokenIssuer.url()).size());
      Files.writeString(file, "damaged");
      assertEquals(1, fetch.at(tokenIssuer.url()).size());
    }
  }

  @Test
  void keysAreFetchedThroughAProxyThatAFailureNames() throws Exception {
    TestingAuthority authority = new TestingAuthority(directory);
    String keys = new JWKSet(new ECKeyGenerator(Curve.P_256).generate()).toString();
    try (PrivateServer tokenIssuer = new PrivateServer(authority.https("keys.test"), 200, keys);
        TunnelProxy proxy = new TunnelProxy(tokenIssuer.port())) {
      PublicKeyFetcher fetch =
          new PublicKeyFetcher(
              new OutboundTrust(authority.file()),
              new OutboundProxies(Map.of("HTTPS_PROXY", proxy.url()), new Properties()));
      assertEquals(1, fetch.at("https://keys.test/x").size());
      assertEquals(List.of("keys.test:443"), proxy.tunnels);
      assertFails(fetch, "https://blocked.test/x", "of HTTPS_PROXY");
    }
  }

  @Test
  void aBurstOfFetchesTakesTurns() throws Exception {
    PublicKeyFetcher fetch = new PublicKeyFetcher(new OutboundTrust(null));
    CompletableFuture<Void> full = new CompletableFuture<>();
    AtomicInteger open = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    HttpServer tokenIssuer = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 100);
    tokenIssuer.setExecutor(Thread::startVirtualThread);
    tokenIssuer.createContext(
        "/",
        exchange -> {
          if (most.accumulateAndGet(open.incrementAndGet(), Math::max)
              == PublicKeyFetcher.FETCHES_MAX) {
            full.complete(null);
          }
          full.join();
          open.decrementAndGet();
          exchange.sendResponseHeaders(404, -1);
          exchange.close();
        });
    tokenIssuer.start();
    String url = "http://127.0.0.1:%d/".formatted(tokenIssuer.getAddress().getPort());
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 3 * PublicKeyFetcher.FETCHES_MAX; i++) {
        var _ = callers.submit(() -> fetch.at(url));
      }
    } finally {
      tokenIssuer.stop(0);
    }

    assertEquals(PublicKeyFetcher.FETCHES_MAX, most.get());
    assertFails(fetch, url, "refused"); // Every turn was returned.
  }

  @Test
  void eachFailureNamesItsCause() throws Exception {
    TestingAuthority authority = new TestingAuthority(directory);
    PublicKeyFetcher fetch = new PublicKeyFetcher(new OutboundTrust(authority.file()));
    try (PrivateServer tokenIssuer =
        new PrivateServer(authority.https("other.example"), 200, "{}")) {
      assertFails(fetch, tokenIssuer.url(), "No subject alternative names matching");
    }
    try (PrivateServer tokenIssuer = new PrivateServer(authority.https("127.0.0.1"), 403, "")) {
      assertFails(fetch, tokenIssuer.url(), "status 403");
    }
    for (String body : new String[] {"<html>", "{}", "null", "{\"keys\":[null]}"}) {
      try (PrivateServer tokenIssuer = new PrivateServer(authority.https("127.0.0.1"), 200, body)) {
        assertFails(fetch, tokenIssuer.url(), "not a JWK set");
      }
    }
    PrivateServer stopped = new PrivateServer(authority.https("127.0.0.1"), 200, "");
    String url = stopped.url();
    stopped.close();
    assertFails(fetch, url, "refused");
  }
}
