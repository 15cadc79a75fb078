package io.tidemark.tools.ship;

import io.tidemark.tools.client.UrlEncoding;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The address of a PostgreSQL database.
 *
 * @param servers comma-separated servers; the driver uses the first that responds
 * @param url the JDBC URL, without credentials or parameters because the driver may log it
 * @param properties the driver's properties, including user and password
 */
record PostgresAddress(String servers, String url, Map<String, String> properties) {

  private static final Pattern SERVER = Pattern.compile("(\\[[\\w:.%]+]|[\\w.-]+)?(:[0-9]{1,5})?");

  /** Parameters whose values may have an '@'. */
  private static final Pattern FREE_TEXT =
      Pattern.compile("(?i)(^|&)(user|password|options|application_?name|ssl\\w+)=[^&]*");

  PostgresAddress {
    properties = Map.copyOf(properties);
  }

  /**
   * Parses a libpq URI: {@code postgresql://user:password@host:port/database?...}.
   *
   * @param environment supplies defaults, such as {@code PGPASSWORD}
   * @throws IllegalArgumentException if the URI is invalid; the message doesn't quote it, because
   *     it may contain a password
   */
  static PostgresAddress of(String text, Map<String, String> environment) {
    URI address;
    try {
      address = new URI(text);
    } catch (URISyntaxException e) {
      throw malformed("%s at character %d".formatted(e.getReason(), e.getIndex() + 1));
    }
    // An unescaped '/', '?' or '#' ends the authority in the middle of a password.
    String query = Objects.requireNonNullElse(address.getRawQuery(), "");
    if (address.getRawFragment() != null
        || address.getRawPath().contains("@")
        || FREE_TEXT.matcher(query).replaceAll("").contains("@")) {
      throw malformed("a '#' or an '@' is out of place");
    }
    String authority = Objects.requireNonNullElse(address.getRawAuthority(), "");
    int at = authority.lastIndexOf('@');
    Map<String, String> parameters = new LinkedHashMap<>();
    if (at >= 0) {
      String[] names = authority.substring(0, at).split(":", 2);
      parameters.put("user", decoded(names[0]));
      if (names.length > 1) {
        parameters.put("password", decoded(names[1]));
      }
    }
    readQuery(query, parameters);
    String servers =
        servers(
            Objects.requireNonNullElse(parameters.remove("host"), authority.substring(at + 1)),
            parameters.remove("port"),
            authority.substring(at + 1));
    String database =
        Objects.requireNonNullElse(
            parameters.remove("dbname"), decoded(address.getRawPath().replaceFirst("^/", "")));
    return new PostgresAddress(
        servers,
        "jdbc:postgresql://%s/%s".formatted(servers, UrlEncoding.pathSegment(database)),
        PostgresParameters.translate(parameters, environment));
  }

  /** Parses the query. As in the driver, a plus sign means a space. */
  private static void readQuery(String query, Map<String, String> parameters) {
    for (String parameter : query.split("&", -1)) {
      if (parameter.equals("ssl")) {
        parameters.put("ssl", "true");
      } else if (parameter.matches("[A-Za-z_]+=.*")) {
        String[] parts = parameter.split("=", 2);
        parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
      } else if (!parameter.isEmpty()) {
        throw malformed("a parameter is not NAME=VALUE");
      }
    }
  }

  /** The parameters "host" and "port" each replace their part of the authority. */
  private static String servers(String hosts, @Nullable String port, String authority) {
    if (hosts.startsWith("/") || hosts.regionMatches(true, 0, "%2F", 0, 3)) {
      throw new IllegalArgumentException(
          "PostgreSQL can't be reached by a Unix socket; name a host, such as localhost");
    }
    String[] servers = hosts.split(",", -1);
    String[] ports =
        port != null
            ? port.split(",", -1)
            : Arrays.stream(authority.split(",", -1))
                .map(server -> server.replaceFirst("^(\\[.*]|[^:]*):?", ""))
                .toArray(String[]::new);
    if (ports.length != 1 && ports.length != servers.length) {
      throw malformed("it needs one port, or one for each host");
    }
    for (int i = 0; i < servers.length; i++) {
      String number = ports[ports.length == 1 ? 0 : i];
      if (!number.isEmpty()) {
        servers[i] = servers[i].replaceFirst(":[0-9]+$", "") + ":" + number;
      }
      if (!SERVER.matcher(servers[i]).matches()) {
        throw malformed("a server is not HOST or HOST:PORT");
      }
    }
    return Arrays.stream(servers)
        .map(server -> server.isEmpty() || server.startsWith(":") ? "localhost" + server : server)
        .collect(Collectors.joining(","));
  }

  private static IllegalArgumentException malformed(String reason) {
    return new IllegalArgumentException(
        "the address of PostgreSQL can't be read (%s); write special characters as %%40, %%25 and so on"
            .formatted(reason));
  }

  /** Decodes percent escapes, leaving plus signs unchanged. */
  private static String decoded(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** Omits the properties, which may contain passwords. */
  @Override
  public String toString() {
    return url;
  }
}
