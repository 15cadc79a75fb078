package io.tidemark.tools.access;

import io.tidemark.tools.client.UrlEncoding;

/** The HTTP paths of external token issuers. */
final class TokenIssuerPath {

  static final String ALL = "/v1/token-issuers";

  private TokenIssuerPath() {}

  /** Returns an issuer's path. The name is escaped here and validated by the server. */
  static String of(String name) {
    return ALL + "/" + UrlEncoding.pathSegment(name);
  }
}
