package io.tidemark.node.config;

import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses CORS origins and normalizes them as browsers do (RFC 6454 section 6.2). */
final class WebOrigins {

  /** Matches every origin. */
  static final String ANY = "*";

  private static final Pattern ORIGIN =
      Pattern.compile("([a-z][a-z0-9+.-]*)://(\\[[0-9a-f:.]+]|[a-z0-9._-]+)(?::([0-9]{1,5}))?");

  private WebOrigins() {}

  /**
   * Parses a comma-separated list.
   *
   * @throws IllegalArgumentException if an element is not an origin
   */
  static SortedSet<String> parse(String text) {
    SortedSet<String> origins = new TreeSet<>();
    for (String part : text.split(",", -1)) {
      origins.add(origin(part.strip()));
    }
    if (origins.contains(ANY) && origins.size() > 1) {
      throw new IllegalArgumentException(
          "'*' stands for all origins, so it can't be combined with others");
    }
    return origins;
  }

  /** Browsers send origins in lower case and without a default port. */
  private static String origin(String text) {
    if (text.equals(ANY)) {
      return text;
    }
    Matcher matcher = ORIGIN.matcher(text.toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "'%s' is not an origin, which is a scheme, a host and perhaps a port, without a path"
              .formatted(text));
    }
    String scheme = matcher.group(1);
    String port = matcher.group(3);
    boolean usual =
        port == null
            || (scheme.equals("https") && port.equals("443"))
            || (scheme.equals("http") && port.equals("80"));
    return scheme + "://" + matcher.group(2) + (usual ? "" : ":" + port);
  }
}
