package io.tidemark.http.edge;

import java.util.Set;

/** Rejects query parameters that a client would expect to have an effect but the route ignores. */
public interface QueryCheck {

  /**
   * Checks the query of a request.
   *
   * @param route method and path template, such as {@code GET /v1/leases/{name}}
   * @param parameters the names in the query
   */
  void check(String route, Set<String> parameters);

  /** Rejects a request for a dry run in the body of a write that takes no body. */
  void checkIgnoredBody(String route, byte[] body);
}
