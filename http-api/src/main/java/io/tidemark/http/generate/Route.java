package io.tidemark.http.generate;

import java.net.URI;
import java.net.URISyntaxException;

/** Recognizes the request targets of {@code /generate} (RFC 9112 section 3.2). */
final class Route {

  private static final String SHORT = "/generate";
  private static final String LONG = "/v1/generate";

  private Route() {}

  /** Returns whether a request target is this route, ignoring the query. */
  static boolean matches(String target) {
    if (target.equals(SHORT) || target.equals(LONG)) {
      return true;
    }
    if (!target.contains(SHORT)) {
      return false;
    }
    String path = path(target);
    return path.equals(SHORT)
        || path.equals(LONG)
        || (path.endsWith("/") && (path.equals(SHORT + "/") || path.equals(LONG + "/")));
  }

  /** Returns the query of a request target, or an empty string. */
  static String query(String target) {
    int mark = target.indexOf('?');
    return mark < 0 ? "" : target.substring(mark + 1);
  }

  /** Returns the path of a request target, or an empty string if the target is malformed. */
  static String path(String target) {
    if (target.equals(SHORT) || target.equals(LONG)) {
      return target;
    }
    try {
      String path = new URI(target).getRawPath();
      return path == null ? "" : path;
    } catch (URISyntaxException e) {
      return "";
    }
  }
}
