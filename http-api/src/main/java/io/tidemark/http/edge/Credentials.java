package io.tidemark.http.edge;

import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Reads the credential of a request: {@code Authorization: Bearer ...} or {@code X-API-Key}. Other
 * schemes are assumed to be meant for a proxy and are ignored.
 */
public final class Credentials {

  /** The header for clients that can't set {@code Authorization}. */
  public static final String API_KEY = "X-API-Key";

  /** The authentication scheme for API keys and tokens. */
  public static final String BEARER = "Bearer";

  static final String AUTHORIZATION = "Authorization";

  private Credentials() {}

  /** Returns the key or token that a request presents, or null. A bearer token takes precedence. */
  public static @Nullable String text(HttpHeaders headers) {
    String authorization = headers.get(AUTHORIZATION);
    String bearerToken = authorization == null ? null : bearerToken(authorization);
    String apiKey = headers.get(API_KEY);
    return bearerToken != null ? bearerToken : apiKey == null ? null : apiKey.strip();
  }

  private static @Nullable String bearerToken(String authorization) {
    int length = BEARER.length();
    return authorization.regionMatches(true, 0, BEARER, 0, length)
            && authorization.length() > length
            && authorization.charAt(length) == ' '
        ? authorization.substring(length).strip()
        : null;
  }
}
