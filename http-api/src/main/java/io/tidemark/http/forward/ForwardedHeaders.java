package io.tidemark.http.forward;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Decides which headers pass through an issuer. */
final class ForwardedHeaders {
  /** Those of one connection (RFC 9110 section 7.6.1), and those that the issuer acts on itself. */
  private static final Set<String> OWN =
      Set.of(
          "connection",
          "keep-alive",
          "proxy-connection",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade",
          "http2-settings",
          "expect");

  private ForwardedHeaders() {}

  /** Returns a copy of the headers without those that end at this node. */
  static HttpHeaders endToEnd(HttpHeaders headers) {
    HttpHeaders copy = new DefaultHttpHeaders();
    for (Map.Entry<String, String> header : headers) {
      String name = header.getKey().toLowerCase(Locale.ROOT);
      if (!OWN.contains(name)
          && !name.startsWith("x-http2-")
          && !name.startsWith("access-control-")
          && !headers.containsValue(HttpHeaderNames.CONNECTION, name, true)) {
        copy.add(header.getKey(), header.getValue());
      }
    }
    return copy;
  }
}
