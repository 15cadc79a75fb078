package io.tidemark.http.edge;

import java.util.Set;

/** Refuses query parameters that a caller expects to have an effect which they wouldn't have. */
public interface QueryCheck {

  /**
   * Checks the query of a request.
   *
   * @param route method and path template, such as {@code GET /v1/leases/{name}}
   * @param parameters the names in the query
   */
  void check(String route, Set<String> parameters) throws RefusedException;
}
