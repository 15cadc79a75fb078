package io.tidemark.node.support.outbound;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OutboundProxiesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          OTHER=a                                | https://x.test    | direct | direct
          HTTPS_PROXY=a:1 HTTP_PROXY=b:2         | https://x.test    | a:1    | a:1
          HTTPS_PROXY=a:1 HTTP_PROXY=b:2         | http://x.test     | b:2    | b:2
          HTTPS_PROXY=a:1                        | http://x.test     | direct | direct
          HTTP_PROXY=b:2                         | https://x.test    | direct | b:2
          HTTPS_PROXY=a:1 https_proxy=b:2        | https://x.test    | b:2    | b:2
          HTTPS_PROXY=a:1 https_proxy=           | https://x.test    | a:1    | a:1
          HTTPS_PROXY=http://a_b/                | https://x.test    | a_b:80 | a_b:80
          HTTPS_PROXY=socks5://u:p@a:1           | https://x.test    | direct | direct
          HTTPS_PROXY=a:65536                    | https://x.test    | direct | direct
          HTTP_PROXY=a:1                         | http://localhost  | direct | direct
          HTTP_PROXY=a:1                         | http://127.0.0.2  | direct | direct
          HTTP_PROXY=a:1                         | http://[::1]:8080 | direct | direct
          HTTPS_PROXY=a:1 https.proxyHost=j      | https://x.test    | j:443  | j:443
          HTTPS_PROXY=a:1 http.proxyHost=j       | https://x.test    | a:1    | j:80
          http.proxyHost=j NO_PROXY=*            | http://x.test     | j:80   | j:80
          http.proxyHost=j http.proxyPort=3      | http://x.test     | j:3    | j:3
          http.proxyHost=j http.nonProxyHosts=*t | http://x.test     | direct | direct
          """)
  void theSettingsChooseTheRoute(String settings, URI url, String usual, String ofArchive) {
    OutboundProxies proxies = proxies(settings.split(" ", -1));
    assertEquals(usual, route(proxies.of(url)));
    assertEquals(ofArchive, route(proxies.ofArchive(url)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          *                 ; x.test          ; true
          a.test, .SVC      ; minio.store.svc ; true
          a.test|*.svc      ; minio.store.svc ; true
          store.svc         ; minio.store.svc ; true
          .store.svc        ; store.svc       ; true
          ore.svc           ; store.svc       ; false
          ,                 ; x.test          ; false
          x.test:443        ; x.test          ; true
          x.test:9000       ; x.test          ; false
          192.0.*           ; 192.0.2.7       ; true
          192.0.2.0/29      ; 192.0.2.7       ; true
          192.0.2.0/29      ; 192.0.2.8       ; false
          0.0.0.0/0         ; x.test          ; false
          0.0.0.0/0         ; [2001:db8::7]   ; false
          2001:db8::/32     ; [2001:db8::7]   ; true
          2001:db8:0::7     ; [2001:db8::7]   ; true
          [2001:db8::7]:443 ; [2001:db8::7]   ; true
          """)
  void noProxyListsHostsDomainsAndNetworks(String list, String host, boolean direct) {
    OutboundProxies proxies = proxies("HTTPS_PROXY=a:1", "NO_PROXY=" + list);
    assertEquals(direct, proxies.of(URI.create("https://" + host)).isEmpty());
  }

  @Test
  void aLoginIsDecodedAndNeverShown() {
    URI url = URI.create("https://x.test");
    OutboundProxies proxies = proxies("HTTPS_PROXY=http://me:a+b%40c@a:1");
    assertEquals(
        Optional.of(new ProxyServer("a", 1, "me", "a+b@c", "HTTPS_PROXY")), proxies.of(url));
    assertEquals(
        "failed; the request went through the proxy a:1 of HTTPS_PROXY, so list the host in"
            + " NO_PROXY to connect directly",
        proxies.explain("failed", url));
  }

  /** A name with a dot is a property. */
  private static OutboundProxies proxies(String... settings) {
    Map<String, String> environment = new HashMap<>();
    Properties properties = new Properties();
    for (String setting : settings) {
      String[] parts = setting.split("=", 2);
      if (parts[0].contains(".")) {
        properties.setProperty(parts[0], parts[1]);
      } else {
        environment.put(parts[0], parts[1]);
      }
    }
    return new OutboundProxies(environment, properties);
  }

  private static String route(Optional<ProxyServer> proxy) {
    return proxy.map(found -> found.host() + ":" + found.port()).orElse("direct");
  }
}
