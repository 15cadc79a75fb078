package io.tidemark.http.edge;

import java.util.regex.Pattern;

/** Keeps the names of series out of logs and traces, where deleting a series can't erase them. */
final class LoggedTargets {
  private static final String HIDDEN = "$1(hidden)";
  private static final Pattern IN_PATH =
      Pattern.compile("(/v1/namespaces/[^/?]++/series/)(?!(?:read|seed|delete)(?:\\?|$))[^?]++");
  private static final Pattern IN_QUERY = Pattern.compile("([?&]series=)[^&]++");

  private LoggedTargets() {}

  /** Returns a path, with or without its query, as it may be logged. */
  static String of(String target) {
    return target.contains("series")
        ? IN_QUERY.matcher(IN_PATH.matcher(target).replaceFirst(HIDDEN)).replaceAll(HIDDEN)
        : target;
  }
}
