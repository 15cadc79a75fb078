package io.tidemark.node.support.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP proxy for outgoing requests.
 *
 * @param host an IPv6 address has no brackets
 * @param user null if the proxy needs no login
 * @param setting the variable or property that names the proxy
 */
public record ProxyServer(
    String host, int port, @Nullable String user, String password, String setting) {

  private static final int PORT_DEFAULT = 80;
  private static final int PORT_MAX = 65_535;
  private static final Pattern URL =
      Pattern.compile(
          "(?i)(?:https?://|(?!\\w+://))(?:(?<user>[^:]*)(?::(?<password>.*))?@)?"
              + "(?<host>\\[[0-9a-f:.]+]|[\\w.-]+)(?::(?<port>\\d{1,5}))?/?");

  /** Parses {@code [http://][USER:PASSWORD@]HOST[:PORT]}. The connection never uses TLS. */
  static Optional<ProxyServer> parse(String url, String setting) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String port = parts.group("port");
    String user = parts.group("user");
    String password = parts.group("password");
    return Optional.of(
            new ProxyServer(
                parts.group("host").replaceAll("[\\[\\]]", ""),
                port == null ? PORT_DEFAULT : Integer.parseInt(port),
                user == null ? null : decode(user),
                password == null ? "" : decode(password),
                setting))
        .filter(proxy -> proxy.port() <= PORT_MAX);
  }

  ProxyServer withLogin(@Nullable String name, String secret) {
    return new ProxyServer(host, port, name, secret, setting);
  }

  private static String decode(String text) {
    try {
      return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException _) {
      return text; // It has a percent sign that is not an escape.
    }
  }

  /** Omits the login. */
  @Override
  public String toString() {
    return "the proxy %s:%d of %s".formatted(host, port, setting);
  }
}
