package io.tidemark.tools.access;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The HTTP path of an API key. */
final class ApiKeyPath {

  private ApiKeyPath() {}

  /** Returns a key's path. The id is escaped here and validated by the server. */
  static String of(String id) {
    return "/v1/keys/" + URLEncoder.encode(id, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
