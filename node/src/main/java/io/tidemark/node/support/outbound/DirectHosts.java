package io.tidemark.node.support.outbound;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Matches hosts against the lists of those that need no proxy. It never resolves a name. */
final class DirectHosts {

  private static final Pattern NETWORK = Pattern.compile("(.+)/(\\d{1,3})");

  private DirectHosts() {}

  static boolean isThisMachine(String host) {
    return host.equalsIgnoreCase("localhost")
        || address(host).filter(InetAddress::isLoopbackAddress).isPresent();
  }

  /** Java's list has names in which {@code *} stands for any text. */
  static boolean inNonProxyHosts(String list, String host) {
    return entries(list).anyMatch(entry -> matches(entry, host));
  }

  /** In this list a name also covers its subdomains, and may have a port. Networks are allowed. */
  static boolean inNoProxy(String list, String host, int port) {
    return entries(list)
        .map(entry ->
            entry.replaceFirst("^\\.", "").replaceFirst("^([^:]+|\\[.+]):" + port + "$", "$1"))
        .anyMatch(
            entry -> matches(entry, host) || matches("*." + entry, host) || contains(entry, host));
  }

  private static Stream<String> entries(String list) {
    return Pattern.compile("[,|\\s]+").splitAsStream(list).filter(entry -> !entry.isEmpty());
  }

  private static boolean matches(String pattern, String host) {
    String regex =
        Stream.of(pattern.toLowerCase(Locale.ROOT).split("\\*", -1))
            .map(Pattern::quote)
            .collect(Collectors.joining(".*"));
    return host.toLowerCase(Locale.ROOT).matches(regex)
        || address(pattern).filter(listed -> address(host).equals(Optional.of(listed))).isPresent();
  }

  private static boolean contains(String network, String host) {
    Matcher parts = NETWORK.matcher(network);
    if (!parts.matches()) {
      return false;
    }
    byte[] base = address(parts.group(1)).map(InetAddress::getAddress).orElse(null);
    byte[] bytes = address(host).map(InetAddress::getAddress).orElse(null);
    return base != null
        && bytes != null
        && base.length == bytes.length
        && new BigInteger(1, base).xor(new BigInteger(1, bytes)).bitLength()
            <= Byte.SIZE * base.length - Integer.parseInt(parts.group(2));
  }

  private static Optional<InetAddress> address(String text) {
    try {
      return Optional.of(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
