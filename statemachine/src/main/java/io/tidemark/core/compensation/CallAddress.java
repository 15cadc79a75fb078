package io.tidemark.core.compensation;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A webhook URL. The grammar is strict, so that all URL parsers agree on its meaning: no user info,
 * no fragment, and no path traversal in any encoding.
 *
 * @param secure whether the scheme is HTTPS
 * @param host in lower case; an IPv6 address has no brackets
 * @param path starts with a slash, and includes the query
 */
public record CallAddress(boolean secure, String host, int port, String path) {

  /** The maximum length of a URL. */
  public static final int LENGTH_MAX = 500;

  private static final int PORT_MAX = 65_535;

  private static final Pattern TEXT =
      Pattern.compile(
          "(https?)://(?:([A-Za-z0-9](?:[A-Za-z0-9._-]*[A-Za-z0-9])?)|\\[([0-9A-Fa-f:.]+)])(?::([0-9]{1,5}))?"
              + "((?:/[A-Za-z0-9._~!$&'()*+,;=:@%-]*)*(?:\\?[A-Za-z0-9._~!$&'()*+,;=:@%/?-]*)?)");

  /** Sequences that some servers interpret as path traversal or as a different path. */
  private static final Pattern MISLEADING =
      Pattern.compile("\\.\\.|//|/\\.(?:/|$)|%(?:25|2e|2f|5c|00|(?![0-9a-f]{2}))");

  /** Parses a URL. Returns empty if it is malformed or ambiguous. */
  public static Optional<CallAddress> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (text.length() > LENGTH_MAX || !parts.matches()) {
      return Optional.empty();
    }
    boolean secure = parts.group(1).equals("https");
    String host = parts.group(2) == null ? parts.group(3) : parts.group(2);
    int port = parts.group(4) == null ? (secure ? 443 : 80) : Integer.parseInt(parts.group(4));
    String rest = parts.group(5);
    String path = rest.startsWith("/") ? rest : "/" + rest;
    int query = path.indexOf('?');
    String steps = query < 0 ? path : path.substring(0, query);
    return port < 1 || port > PORT_MAX || MISLEADING.matcher(steps.toLowerCase(Locale.ROOT)).find()
        ? Optional.empty()
        : Optional.of(new CallAddress(secure, host.toLowerCase(Locale.ROOT), port, path));
  }

  /** Returns whether the URL has a query, in which case it can't serve as a prefix. */
  public boolean hasQuery() {
    return path.indexOf('?') >= 0;
  }

  /**
   * Returns whether the other URL equals this one or is below it: {@code /a} does not cover {@code
   * /ab}.
   */
  public boolean covers(CallAddress other) {
    return secure == other.secure
        && host.equals(other.host)
        && port == other.port
        && other.path.startsWith(path)
        && (path.endsWith("/")
            || other.path.length() == path.length()
            || "/?".indexOf(other.path.charAt(path.length())) >= 0);
  }
}
