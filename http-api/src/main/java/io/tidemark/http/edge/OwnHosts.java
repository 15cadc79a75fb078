package io.tidemark.http.edge;

import io.netty.util.NetUtil;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The hosts under which a browser may take this node for the server of a page. Whoever owns another
 * name can point it at the node after the page has loaded (DNS rebinding).
 *
 * @param names the hosts that the node is configured with
 * @param port the port on which it serves
 * @param encrypted whether it serves HTTPS, where the browser checks the name
 */
public record OwnHosts(Set<String> names, int port, boolean encrypted) {

  /** Only addresses, and names that nobody can own. */
  public static final OwnHosts UNNAMED = new OwnHosts(Set.of(), 0, false);

  /** Names that the public DNS doesn't delegate: a single label, or in a reserved domain. */
  private static final Pattern PRIVATE =
      Pattern.compile("[^.]+|.+\\.(localhost|local|localdomain|internal|home\\.arpa|svc)");

  private static final Pattern PORT = Pattern.compile(":[0-9]*$");

  public OwnHosts {
    names = names.stream().map(OwnHosts::canonical).collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns whether a {@code Host} header names this node.
   *
   * @param origins further origins whose hosts are trusted
   */
  boolean include(String host, Collection<String> origins) {
    String name = nameOf(host);
    return encrypted
        || NetUtil.isValidIpV4Address(name)
        || NetUtil.isValidIpV6Address(name)
        || PRIVATE.matcher(name).matches()
        || names.contains(name)
        || origins.stream()
            .anyMatch(origin -> nameOf(origin.replaceFirst(".*://", "")).equals(name));
  }

  private static String nameOf(String host) {
    return canonical(PORT.matcher(host).replaceFirst(""));
  }

  private static String canonical(String name) {
    return (name.endsWith(".") ? name.substring(0, name.length() - 1) : name)
        .toLowerCase(Locale.ROOT);
  }
}
