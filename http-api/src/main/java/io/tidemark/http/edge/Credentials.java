package io.tidemark.http.edge;

import io.tidemark.node.service.request.Credential;
import java.net.InetAddress;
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

  /**
   * Returns the credential given by the two headers, either of which may be null. A bearer token
   * takes precedence.
   */
  public static Credential of(
      @Nullable String authorization, @Nullable String apiKey, InetAddress from) {
    String bearerToken = authorization == null ? null : bearerToken(authorization);
    return new Credential(
        bearerToken != null ? bearerToken : apiKey == null ? null : apiKey.strip(), from);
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
