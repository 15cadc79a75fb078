package io.tidemark.tools.access;

import io.tidemark.tools.client.UrlEncoding;

/** The HTTP path of an API key. */
final class ApiKeyPath {

  private ApiKeyPath() {}

  /** Returns a key's path. The id is escaped here and validated by the server. */
  static String of(String id) {
    return "/v1/keys/" + UrlEncoding.pathSegment(id);
  }
}
