package io.tidemark.http.edge;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Rejects query parameters that a client would expect to have an effect but the route ignores. */
public interface QueryCheck {

  /**
   * Checks the query of a request.
   *
   * @param route method and path template, such as {@code GET /v1/leases/{name}}
   * @param query the values of each name
   * @param body empty if there is none, or if the route streams it
   */
  void check(String route, Map<String, List<String>> query, byte[] body);

  /** Rejects a request for a dry run in the body of a write that takes no body. */
  void checkIgnoredBody(String route, byte[] body);

  /** Returns whether a value turns an option off. An empty one doesn't, as in {@code ?dry_run}. */
  static boolean isOff(String value) {
    return List.of("false", "0", "no", "off", "none", "null")
        .contains(value.toLowerCase(Locale.ROOT));
  }
}
