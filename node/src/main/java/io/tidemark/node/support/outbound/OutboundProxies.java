package io.tidemark.node.support.outbound;

import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the proxy for the archive, its token services, JWKS URLs and the OTLP collector. Webhooks
 * use none, because a node must check the address that it connects to. Thread-safe.
 *
 * <ol>
 *   <li>This machine is reached directly.
 *   <li>Java's {@code SCHEME.proxyHost} applies, except to {@code http.nonProxyHosts}.
 *   <li>Without that property, {@code SCHEME_PROXY} applies, except to {@code NO_PROXY}. A variable
 *       in lower case comes first.
 *   <li>If a proxy is set, the route to each host is logged once.
 * </ol>
 */
public final class OutboundProxies {

  private static final Logger LOG = LoggerFactory.getLogger(OutboundProxies.class);

  private static final int LOGGED_MAX = 256;

  /** The rule for this process's settings. */
  public static final OutboundProxies SYSTEM =
      new OutboundProxies(System.getenv(), System.getProperties());

  private final Map<String, String> environment;
  private final Properties properties;
  private final Set<String> logged = new HashSet<>(); // Guarded by this.

  public OutboundProxies(Map<String, String> environment, Properties properties) {
    this.environment = environment;
    this.properties = properties;
  }

  /** Returns the proxy for a URL, or nothing for a direct connection. */
  public Optional<ProxyServer> of(URI url) {
    return route(url, List.of(scheme(url)));
  }

  /**
   * Like {@link #of}, but the proxy for HTTP also serves HTTPS if that has none. The AWS SDK's own
   * rule reads only the settings for HTTP, and deployments rely on it.
   */
  public Optional<ProxyServer> ofArchive(URI url) {
    return route(url, List.of(scheme(url), "http"));
  }

  /** Makes a client of the JDK use the proxy for a URL, if there is one. */
  public HttpClient.Builder configure(HttpClient.Builder client, URI url) {
    ProxyServer proxy = of(url).orElse(null);
    if (proxy == null) {
      return client;
    }
    client.proxy(ProxySelector.of(InetSocketAddress.createUnresolved(proxy.host(), proxy.port())));
    String user = proxy.user();
    return user == null ? client : client.authenticator(new Login(user, proxy.password()));
  }

  /** Adds the proxy, if a request used one, to the reason why that request failed. */
  public String explain(String reason, URI url) {
    return of(url).map(proxy -> reason + "; " + advice(proxy)).orElse(reason);
  }

  /** Returns what an operator should know if a request through this proxy fails. */
  public static String advice(ProxyServer proxy) {
    return "the request went through %s, so list the host in %s to connect directly"
        .formatted(proxy, proxy.setting().endsWith("Host") ? "http.nonProxyHosts" : "NO_PROXY");
  }

  private Optional<ProxyServer> route(URI url, List<String> schemes) {
    String host = url.getHost() == null ? url.getAuthority() : url.getHost();
    int port = url.getPort() < 0 ? defaultPort(scheme(url)) : url.getPort();
    ProxyServer proxy = first(schemes, this::fromProperties);
    boolean listed;
    if (proxy != null) {
      listed = DirectHosts.inNonProxyHosts(properties.getProperty("http.nonProxyHosts", ""), host);
    } else {
      proxy = first(schemes, this::fromEnvironment);
      listed = proxy != null && DirectHosts.inNoProxy(variable("no_proxy"), host, port);
    }
    if (proxy == null) {
      return Optional.empty();
    }
    boolean direct = listed || DirectHosts.isThisMachine(host);
    String route = "requests to %s %s %s".formatted(host, direct ? "bypass" : "go through", proxy);
    if (isNew(route)) {
      LOG.info("{}", route);
    }
    return direct ? Optional.empty() : Optional.of(proxy);
  }

  private static @Nullable ProxyServer first(
      List<String> schemes, Function<String, Optional<ProxyServer>> setting) {
    return schemes.stream().map(setting).flatMap(Optional::stream).findFirst().orElse(null);
  }

  private Optional<ProxyServer> fromProperties(String scheme) {
    String host = properties.getProperty(scheme + ".proxyHost", "").strip();
    if (host.isEmpty()) {
      return Optional.empty();
    }
    String port = properties.getProperty(scheme + ".proxyPort", "" + defaultPort(scheme)).strip();
    String bracketed = host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
    return parse(bracketed + ":" + port, scheme + ".proxyHost")
        .map(proxy ->
            proxy.withLogin(
                properties.getProperty(scheme + ".proxyUser"),
                properties.getProperty(scheme + ".proxyPassword", "")));
  }

  private Optional<ProxyServer> fromEnvironment(String scheme) {
    String name = scheme + "_proxy";
    String url = variable(name);
    return url.isEmpty() ? Optional.empty() : parse(url, name.toUpperCase(Locale.ROOT));
  }

  private Optional<ProxyServer> parse(String url, String setting) {
    Optional<ProxyServer> proxy = ProxyServer.parse(url, setting);
    if (proxy.isEmpty() && isNew(setting)) {
      // The text is not quoted, because it may hold a password.
      LOG.warn("{} is ignored, because it doesn't name an HTTP proxy's host and port", setting);
    }
    return proxy;
  }

  private String variable(String name) {
    String value = environment.getOrDefault(name, "").strip();
    return value.isEmpty()
        ? environment.getOrDefault(name.toUpperCase(Locale.ROOT), "").strip()
        : value;
  }

  private synchronized boolean isNew(String message) {
    return logged.size() < LOGGED_MAX && logged.add(message);
  }

  private static String scheme(URI url) {
    return url.getScheme().toLowerCase(Locale.ROOT);
  }

  private static int defaultPort(String scheme) {
    return scheme.equals("https") ? 443 : 80;
  }

  /** Responds to a proxy's challenge, and never to a server's. */
  private static final class Login extends Authenticator {
    private final String user;
    private final String password;

    Login(String user, String password) {
      this.user = user;
      this.password = password;
    }

    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
      return getRequestorType() == RequestorType.PROXY
          ? new PasswordAuthentication(user, password.toCharArray())
          : null;
    }
  }
}
