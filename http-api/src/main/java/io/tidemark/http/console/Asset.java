package io.tidemark.http.console;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MutableHttpResponse;
import io.tidemark.core.value.Sha256;
import io.tidemark.http.edge.Preconditions;
import java.util.HexFormat;
import java.util.Map;

/** A static file, ready to be sent. */
final class Asset {

  private final byte[] content;
  private final Map<CharSequence, CharSequence> headers;
  private final String tag;

  /**
   * @param policy the Content-Security-Policy that applies if a browser opens the file itself
   */
  Asset(byte[] content, String mediaType, String policy) {
    this.content = content;
    this.tag = '"' + HexFormat.of().formatHex(Sha256.begin().digest(content), 0, 16) + '"';
    this.headers =
        Map.of(
            HttpHeaders.CONTENT_TYPE,
            mediaType + "; charset=utf-8",
            HttpHeaders.CONTENT_LENGTH,
            String.valueOf(content.length),
            "Content-Security-Policy",
            policy);
  }

  /**
   * Returns the file, or 304 if the browser has it. Browsers revalidate, so they see an upgrade at
   * once.
   */
  MutableHttpResponse<?> respondTo(HttpRequest<?> request) {
    MutableHttpResponse<?> response =
        Preconditions.isNotModified(request, tag)
            ? HttpResponse.notModified()
            : HttpResponse.ok(content).headers(headers);
    return response
        .header(HttpHeaders.ETAG, tag)
        .header(HttpHeaders.CACHE_CONTROL, "no-cache")
        .header("X-Content-Type-Options", "nosniff")
        .header("Referrer-Policy", "no-referrer");
  }
}
