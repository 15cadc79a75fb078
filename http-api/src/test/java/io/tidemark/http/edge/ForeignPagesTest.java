package io.tidemark.http.edge;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ForeignPagesTest {

  private static final CorsPolicy POLICY = new CorsPolicy(Set.of("https://app.example"));

  private static HttpHeaders headers(String lines) {
    HttpHeaders headers = new DefaultHttpHeaders();
    for (String line : lines.split("\\|", -1)) {
      String[] parts = line.split(": ", 2);
      headers.add(parts[0], parts[1]);
    }
    return headers;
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
    assertFalse(ForeignPages.sent(headers(lines), POLICY));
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
    assertTrue(ForeignPages.isRefused(headers(lines), POLICY));
    assertFalse(ForeignPages.isRefused(headers(lines), new CorsPolicy(Set.of(CorsPolicy.ANY))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host: ids|Origin: https://app.example|Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: cors",
        "Host: ids|Origin: https://app.example|Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: no-cors"
      })
  void aVoterAcceptsAPageThatOnlyTheIssuerLists(String lines) {
    HttpHeaders forwarded = headers(lines);
    ForeignPages.removeOrigin(forwarded);
    assertFalse(ForeignPages.sent(forwarded, CorsPolicy.NONE));
  }
}
