package io.tidemark.core.compensation;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the cluster calls. The grammar is narrow, so that no two programs read one address in
 * different ways: no user, no fragment, no path that leads upwards, however it is written.
 *
 * @param secure whether it is HTTPS
 * @param host in lower case; an IPv6 address without its brackets
 * @param path with the query, if any; begins with a slash
 */
public record CallAddress(boolean secure, String host, int port, String path) {

  /** The most characters of an address. */
  public static final int LENGTH_MAX = 500;

  private static final int PORT_MAX = 65_535;

  private static final Pattern TEXT =
      Pattern.compile(
          "(https?)://(?:([A-Za-z0-9](?:[A-Za-z0-9._-]*[A-Za-z0-9])?)|\\[([0-9A-Fa-f:.]+)])(?::([0-9]{1,5}))?"
              + "((?:/[A-Za-z0-9._~!$&'()*+,;=:@%-]*)*(?:\\?[A-Za-z0-9._~!$&'()*+,;=:@%/?-]*)?)");

  /** What some programs read as a way upwards, or as another path. */
  private static final Pattern MISLEADING =
      Pattern.compile("\\.\\.|//|/\\.(?:/|$)|%(?:25|2e|2f|5c|00|(?![0-9a-f]{2}))");

  /** The address that a text is; empty if it is none, or one that could be misread. */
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

  /** Whether the address has a query, so that nothing can lie below it. */
  public boolean hasQuery() {
    return path.indexOf('?') >= 0;
  }

  /** Whether another address is this one, or lies below it: {@code /a} covers no {@code /ab}. */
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
