package io.tidemark.tools.ship;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Translates libpq's connection parameters to the JDBC driver's properties. The driver ignores
 * names that it doesn't know, so a parameter without a translation is rejected.
 */
final class PostgresParameters {

  /** libpq's security-related environment variables, and the parameters they set defaults for. */
  private static final Map<String, String> VARIABLES =
      Map.of(
          "PGPASSWORD", "password",
          "PGSSLMODE", "sslmode",
          "PGSSLROOTCERT", "sslrootcert",
          "PGSSLCRL", "sslcrl",
          "PGCHANNELBINDING", "channel_binding",
          "PGGSSENCMODE", "gssencmode",
          "PGREQUIREAUTH", "require_auth");

  /**
   * The driver's equivalent of a libpq parameter.
   *
   * @param property the driver's property; empty if the driver always behaves as the accepted
   *     values specify
   * @param values the accepted values and their translations; empty to pass any value through
   */
  private record Translation(String property, Map<String, String> values) {

    static Translation to(String property, String... accepted) {
      Map<String, String> values = new HashMap<>();
      for (String value : accepted) {
        values.put(value, value);
      }
      return new Translation(property, values);
    }
  }

  private static final Map<String, Translation> LIBPQ =
      Map.ofEntries(
          Map.entry("application_name", Translation.to("ApplicationName")),
          Map.entry(
              "channel_binding", Translation.to("channelBinding", "disable", "prefer", "require")),
          Map.entry("client_encoding", Translation.to("", "UTF8", "utf8", "UTF-8", "utf-8")),
          Map.entry("connect_timeout", Translation.to("connectTimeout")),
          Map.entry("gssdelegation", Translation.to("", "0")),
          Map.entry("gssencmode", Translation.to("gssEncMode", "disable", "prefer", "require")),
          Map.entry(
              "keepalives", new Translation("tcpKeepAlive", Map.of("0", "false", "1", "true"))),
          Map.entry("krbsrvname", Translation.to("kerberosServerName")),
          Map.entry(
              "load_balance_hosts",
              new Translation("loadBalanceHosts", Map.of("disable", "false", "random", "true"))),
          Map.entry("sslcompression", Translation.to("", "0")),
          Map.entry("sslnegotiation", Translation.to("sslNegotiation", "postgres", "direct")),
          Map.entry("sslsni", Translation.to("", "1")),
          Map.entry(
              "target_session_attrs",
              new Translation(
                  "targetServerType",
                  Map.of("any", "any", "primary", "primary", "read-write", "primary"))));

  /** Properties that name user-supplied classes, which may read properties of their own. */
  private static final Set<String> PLUGINS =
      Set.of("socketFactory", "sslfactory", "authenticationPluginClassName");

  private PostgresParameters() {}

  /**
   * Returns the driver's properties for the parameters of an address.
   *
   * @throws IllegalArgumentException if a parameter would have no effect; never quotes a value
   */
  static Map<String, String> translate(Map<String, String> given, Map<String, String> environment) {
    Set<String> known = Libraries.postgresProperties();
    boolean hasPlugin = given.keySet().stream().anyMatch(PLUGINS::contains);
    Map<String, String> properties = new HashMap<>();
    given.forEach((name, value) -> {
      boolean passes = known.contains(name) || (hasPlugin && name.matches("\\w*[A-Z]\\w*"));
      translate(name, value, passes, "parameter " + name, properties);
    });
    Map<String, String> defaults = new HashMap<>();
    VARIABLES.forEach((variable, name) -> {
      String value = environment.getOrDefault(variable, "");
      if (!value.isEmpty() && !given.containsKey(name)) {
        translate(name, value, known.contains(name), "variable " + variable, defaults);
      }
    });
    if (properties.containsKey("ssl")) {
      defaults.remove("sslmode"); // ssl=true means verify-full unless there is an sslmode.
    }
    defaults.forEach(properties::putIfAbsent);
    verifyAsLibpqDoes(properties);
    return properties;
  }

  private static void translate(
      String name, String value, boolean passes, String origin, Map<String, String> properties) {
    Translation translation = passes ? Translation.to(name) : LIBPQ.get(name);
    if (translation == null) {
      throw new IllegalArgumentException(
          "PostgreSQL's JDBC driver would ignore the %s; remove it, or use one that docs/guides/shipping-events.md lists"
              .formatted(origin));
    }
    String translated = translation.values().isEmpty() ? value : translation.values().get(value);
    if (translated == null) {
      throw new IllegalArgumentException(
          "the %s must be one of %s"
              .formatted(origin, new TreeSet<>(translation.values().keySet())));
    }
    if (!translation.property().isEmpty()) {
      String other = properties.put(translation.property(), translated);
      if (other != null && !other.equals(translated)) {
        throw new IllegalArgumentException(
            "the address of PostgreSQL sets %s under two names; remove one"
                .formatted(translation.property()));
      }
    }
  }

  /**
   * Matches libpq, which, given a root certificate, verifies the server in more cases than JDBC.
   */
  private static void verifyAsLibpqDoes(Map<String, String> properties) {
    if (properties.remove("sslrootcert", "system")) {
      if (!properties.computeIfAbsent("sslmode", _ -> "verify-full").equals("verify-full")) {
        throw new IllegalArgumentException("sslrootcert=system needs sslmode=verify-full");
      }
      properties.putIfAbsent("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
    } else if (properties.containsKey("sslrootcert")) {
      properties.replace("sslmode", "require", "verify-ca");
    }
  }
}
