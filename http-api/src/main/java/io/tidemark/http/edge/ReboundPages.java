package io.tidemark.http.edge;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.AsciiString;
import io.tidemark.node.service.request.Problem;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a browser that calls the node over plain HTTP by a name that isn't among its {@link
 * OwnHosts}. The browser may then take a stranger's page for the node's own, and show it the
 * responses.
 *
 * <ol>
 *   <li>Programs may use any name. A browser sends {@code Origin} with every write, and {@code
 *       Accept-Language} with every read. A page can remove neither, and can't set {@code Host} or
 *       a {@code Sec-} header.
 *   <li>A proxy that replaces {@code Host} decides itself which names it serves.
 * </ol>
 */
final class ReboundPages {

  private static final List<AsciiString> SIGNS_OF_BROWSER =
      List.of(HttpHeaderNames.ACCEPT_LANGUAGE, HttpHeaderNames.REFERER, ForeignPages.FETCH_SITE);

  /** PowerShell and monitors also call themselves Mozilla. */
  private static final Pattern BROWSER = Pattern.compile("Mozilla/(?!.*(PowerShell|compatible;))");

  private ReboundPages() {}

  static boolean sent(HttpRequest head, CorsPolicy policy) {
    HttpHeaders headers = head.headers();
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    if (origin == null && !isReadByBrowser(head)) {
      return false;
    }
    String host = headers.get(HttpHeaderNames.HOST);
    return host != null
        && !policy.allows(origin == null ? CorsPolicy.ANY : origin)
        && !policy.own().include(host, policy.origins())
        && !cameOverHttps(headers, origin, host, policy.own().port());
  }

  static Problem refusal(HttpHeaders headers) {
    return Problem.refused(
        Problem.Code.NOT_ALLOWED,
        ("a browser may not call this node as %1$s without a key, because any site can point its"
                + " name here; if the name is yours, list http://%1$s in cors_origins, or use HTTPS"
                + " or the node's address")
            .formatted(headers.get(HttpHeaderNames.HOST)));
  }

  /** Makes a browser's read look like a program's. */
  static void removeSigns(HttpHeaders headers) {
    SIGNS_OF_BROWSER.forEach(headers::remove);
    headers.remove(HttpHeaderNames.USER_AGENT);
  }

  private static boolean isReadByBrowser(HttpRequest head) {
    if (!head.method().equals(HttpMethod.GET) && !head.method().equals(HttpMethod.HEAD)) {
      return false;
    }
    HttpHeaders headers = head.headers();
    if (headers.contains(ForeignPages.FETCH_MODE) && !headers.contains(ForeignPages.FETCH_SITE)) {
      return false; // The fetch of Node.js. A browser sends both or neither.
    }
    return SIGNS_OF_BROWSER.stream().anyMatch(headers::contains)
        || BROWSER.matcher(headers.get(HttpHeaderNames.USER_AGENT, "")).lookingAt();
  }

  /** Returns whether a proxy has ended TLS, with a certificate for the name. */
  private static boolean cameOverHttps(
      HttpHeaders headers, @Nullable String origin, String host, int ownPort) {
    // Browsers send this header only over HTTPS, and to loopback addresses.
    boolean secure = headers.contains(ForeignPages.FETCH_SITE);
    if (origin == null ? !secure : !origin.startsWith("https://")) {
      return false;
    }
    // An HTTPS page can still post a form to a plain port, but can't add a header to it.
    return headers.get("X-Forwarded-Proto", "").startsWith("https")
        || (secure && !host.endsWith(":" + ownPort));
  }
}
