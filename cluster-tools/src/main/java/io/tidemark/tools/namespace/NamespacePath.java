package io.tidemark.tools.namespace;

import io.tidemark.tools.client.UrlEncoding;

/** The HTTP paths of namespaces. */
public final class NamespacePath {

  static final String ALL = "/v1/namespaces";

  private NamespacePath() {}

  /** Returns a namespace's path. The name is escaped here and validated by the server. */
  public static String of(String name) {
    return ALL + "/" + UrlEncoding.pathSegment(name);
  }
}
