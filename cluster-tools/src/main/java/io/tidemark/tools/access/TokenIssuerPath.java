package io.tidemark.tools.access;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The HTTP paths of external token issuers. */
final class TokenIssuerPath {

  static final String ALL = "/v1/token-issuers";

  private TokenIssuerPath() {}

  /** Returns an issuer's path. The name is escaped here and validated by the server. */
  static String of(String name) {
    return ALL + "/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
