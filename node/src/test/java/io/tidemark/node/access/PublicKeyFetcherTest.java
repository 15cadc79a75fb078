package io.tidemark.node.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import io.tidemark.node.cluster.tls.TestingAuthority;
import io.tidemark.node.support.outbound.OutboundProxies;
import io.tidemark.node.support.outbound.OutboundTrust;
import io.tidemark.node.support.outbound.PrivateServer;
import io.tidemark.node.support.outbound.TunnelProxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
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
