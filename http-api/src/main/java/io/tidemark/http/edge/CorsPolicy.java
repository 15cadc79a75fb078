package io.tidemark.http.edge;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The CORS policy (Fetch standard, section 3.2): the origins whose pages may call this node from a
 * browser.
 *
 * @param origins in the form that browsers send, or only {@link #ANY}
 * @param own the hosts of the node's own pages, which need not be listed
 */
public record CorsPolicy(Set<String> origins, OwnHosts own) {

  /** Matches every origin. */
  public static final String ANY = "*";

  /** Allows no origin. */
  public static final CorsPolicy NONE = new CorsPolicy(Set.of());

  /** The response headers that a page may read in addition to the safelisted ones. */
  private static final String EXPOSED =
      "Allow, Content-Disposition, Document-State, ETag, Idempotency-Expires,"
          + " Idempotent-Replayed, Retry-After, Tidemark-Leader, Tidemark-More, Tidemark-Scope,"
          + " X-Request-Id";

  /** Sent only in preflight responses. */
  public static final String ALLOW_METHODS = "Access-Control-Allow-Methods";

  private static final String METHODS = "GET, HEAD, POST, PUT, PATCH, DELETE";

  /** How long a browser may cache a preflight response. */
  private static final String MAX_AGE_SECONDS = "600";

  public CorsPolicy {
    origins = Set.copyOf(origins);
  }

  /** Creates the policy of a node that is configured with no name. */
  public CorsPolicy(Set<String> origins) {
    this(origins, OwnHosts.UNNAMED);
  }

  /** Returns whether CORS is disabled. */
  public boolean isOff() {
    return origins.isEmpty();
  }

  /**
   * Returns the headers that let a page read a response.
   *
   * @param origin the request's {@code Origin} header, or null
   * @return empty if the origin is not allowed
   */
  public Map<String, String> headers(@Nullable String origin) {
    if (origin == null || !allows(origin)) {
      return Map.of();
    }
    Map<String, String> headers = allowOrigin(origin);
    headers.put("Access-Control-Expose-Headers", EXPOSED);
    return headers;
  }

  /**
   * Returns the headers of a preflight response.
   *
   * @param origin the {@code Origin} header
   * @param method the {@code Access-Control-Request-Method} header
   * @param requested the {@code Access-Control-Request-Headers} header
   * @return empty if the request is not a preflight or the origin is not allowed
   */
  public Map<String, String> preflight(
      @Nullable String origin, @Nullable String method, @Nullable String requested) {
    if (origin == null || method == null || !allows(origin)) {
      return Map.of();
    }
    Map<String, String> headers = allowOrigin(origin);
    headers.put(ALLOW_METHODS, METHODS);
    if (requested != null) {
      // Any extra headers that a page sends, such as tracing headers, are harmless here.
      headers.put("Access-Control-Allow-Headers", requested);
    }
    headers.put("Access-Control-Max-Age", MAX_AGE_SECONDS);
    return headers;
  }

  public boolean allows(String origin) {
    return origins.contains(ANY) || origins.contains(origin);
  }

  private Map<String, String> allowOrigin(String origin) {
    Map<String, String> headers = new LinkedHashMap<>();
    if (origins.contains(ANY)) {
      headers.put("Access-Control-Allow-Origin", ANY);
    } else {
      headers.put("Access-Control-Allow-Origin", origin);
      headers.put("Vary", "Origin");
    }
    return headers;
  }
}
