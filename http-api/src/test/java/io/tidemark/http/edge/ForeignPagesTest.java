package io.tidemark.http.edge;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ForeignPagesTest {

  private static final CorsPolicy POLICY =
      new CorsPolicy(
          Set.of("https://app.example", "http://listed.example:81"),
          new OwnHosts(Set.of("N1.example"), 8080, false));
  private static final CorsPolicy WITH_HTTPS =
      new CorsPolicy(Set.of(), new OwnHosts(Set.of(), 8080, true));
  private static final CorsPolicy ALL = new CorsPolicy(Set.of(CorsPolicy.ANY));

  private static HttpRequest read(String lines) {
    HttpRequest head =
        new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/v1/namespaces");
    for (String line : lines.split("\\|", -1)) {
      String[] parts = line.split(": ", 2);
      head.headers().add(parts[0], parts[1]);
    }
    return head;
  }

  private static boolean isRefused(HttpRequest head, CorsPolicy policy) {
    return ForeignPages.refusal(head, policy, () -> true) != null;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host: ids",
        "Host: ids|Sec-Fetch-Mode: cors",
        "Host: ids|Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: navigate",
        "Host: ids|Sec-Fetch-Site: same-origin|Sec-Fetch-Mode: no-cors",
        "Host: IDS:8080|Origin: http://ids:8080",
        "Host: ids:443|Origin: https://ids",
        "Host: [::1]:8080|Origin: http://[::1]:8080",
        "Host: n1|Origin: https://ids|Sec-Fetch-Site: same-origin",
        "Host: n1|Origin: http://ids:81|X-Forwarded-Host: ids:81, inner",
        "Host: n1|Origin: http://ids:81|Forwarded: for=a;host=\"ids:81\", host=inner",
        "Host: ids|Origin: https://app.example|Sec-Fetch-Site: cross-site"
      })
  void programsLinksAndOwnOrListedPagesAreNotForeign(String lines) {
    assertFalse(ForeignPages.sent(read(lines), POLICY));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host: ids|Origin: http://news",
        "Host: null|Origin: null",
        "Host: ids|Origin: http://ids:81",
        "Host: ids:443|Origin: http://ids",
        "Host: ids|Origin: http://ids.news",
        "Host: localhost:8080|Origin: http://localhost:3000",
        "Host: [::1]:8080|Origin: http://[::1]:3000",
        "Host: ids|Origin: http://ids|Sec-Fetch-Site: cross-site",
        "Host: ids|Origin: https://www.ids|Sec-Fetch-Site: same-site",
        "Host: n1|Origin: http://news|X-Forwarded-Host: ids|Forwarded: host=ids",
        "Host: ids|Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: no-cors",
        "Host: ids|Origin: http://news|Authorization: Basic YTpi"
      })
  void everyOtherPageIsRefusedUnlessAllAreAllowed(String lines) {
    assertTrue(isRefused(read(lines), POLICY));
    assertFalse(isRefused(read(lines), ALL));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host: news.example:8080|Origin: http://news.example:8080",
        "Host: news.example|Origin: http://news.example|Sec-Fetch-Site: same-origin",
        "Host: news.example|Origin: https://news.example",
        "Host: news.example:8081|Origin: https://news.example:8081",
        "Host: news.example:8080|Sec-Fetch-Site: same-origin",
        "Host: news.example:8080|Accept-Language: *|User-Agent: node",
        "Host: news.example:8080|Accept-Language: |X-Forwarded-Proto: https",
        "Host: news.example:8080|Accept-Language: en|X-Forwarded-Host: localhost",
        "Host: news.example.|Referer: http://news.example./",
        "Host: 127.0.0.1.news.example|User-Agent: Mozilla/5.0 (X11) Gecko/20100101 Firefox/140.0",
        "Host: localhost.news.example|Accept-Language: en",
        "Host: www.n1.example|Accept-Language: en"
      })
  void aBrowserThatUsesAnUnknownNameIsRefused(String lines) {
    assertTrue(isRefused(read(lines), POLICY));
    assertTrue(ForeignPages.sent(read(lines + "|X-API-Key: invented"), POLICY));
    assertFalse(isRefused(read(lines), ALL));
    assertFalse(isRefused(read(lines), WITH_HTTPS));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.5:8080",
        "[::ffff:10.0.0.5]:8080",
        "localhost:8080",
        "ids.localhost",
        "n2:8080",
        "tidemark.ids.svc:8080",
        "tidemark.ids.svc.cluster.local.:8080",
        "host.docker.internal",
        "n1.EXAMPLE:8080",
        "listed.example"
      })
  void aBrowserMayUseAnAddressOrAPrivateOrConfiguredName(String host) {
    assertFalse(ForeignPages.sent(read("Accept-Language: en|Host: " + host), POLICY));
    assertFalse(ForeignPages.sent(read("Origin: http://%1$s|Host: %1$s".formatted(host)), POLICY));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host: ids.example:8080|User-Agent: curl/8.5.0",
        "Host: ids.example:8080|User-Agent: node|Accept-Language: *|Sec-Fetch-Mode: cors",
        "Host: ids.example:8080|User-Agent: Mozilla/5.0 (Windows NT 10.0) PowerShell/7.4.1",
        "Host: ids.example:8080|Origin: https://app.example",
        "Host: ids.example|Accept-Language: en|Sec-Fetch-Site: same-origin",
        "Host: ids.example:8443|Accept-Language: en|Sec-Fetch-Site: none",
        "Host: ids.example:8080|Sec-Fetch-Site: same-origin|X-Forwarded-Proto: https",
        "Host: ids.example|Origin: https://ids.example|Sec-Fetch-Site: same-origin",
        "Host: ids.example|Origin: https://ids.example|X-Forwarded-Proto: https"
      })
  void programsListedPagesAndHttpsProxiesMayUseAnyName(String lines) {
    assertFalse(ForeignPages.sent(read(lines), POLICY));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host: ids|Origin: https://app.example|Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: cors",
        "Host: ids|Origin: https://app.example|Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: no-cors",
        "Host: listed.example:81|Accept-Language: en|User-Agent: Mozilla/5.0"
      })
  void aVoterAcceptsAPageThatOnlyTheIssuerLists(String lines) {
    HttpRequest forwarded = read(lines);
    ForeignPages.passVerdictOn(read(lines), POLICY, forwarded.headers());
    assertFalse(ForeignPages.sent(forwarded, CorsPolicy.NONE));
  }

  @Test
  void underAnUnknownNameOnlyPublicPagesPass() {
    HttpRequest head = read("Host: news.example|Accept-Language: en");
    assertFalse(isRefused(head.setUri("/?tenant=acme"), POLICY));
    assertFalse(isRefused(head.setUri("/console/keys"), POLICY));
    assertTrue(isRefused(head.setUri("//v1/namespaces"), POLICY));
    assertTrue(isRefused(head.setUri("//ids/v1/namespaces"), POLICY));
  }

  @Test
  void aVoterWithHttpsRequiresAValidKeyOfAPageThatTheIssuerDistrusts() {
    String lines = "Host: news.example|Accept-Language: en|X-API-Key: invented";
    HttpRequest forwarded = read(lines);
    ForeignPages.passVerdictOn(read(lines), POLICY, forwarded.headers());
    assertTrue(ForeignPages.sent(forwarded, WITH_HTTPS));
  }
}
