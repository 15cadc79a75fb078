package io.tidemark.tools.client;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Where a node serves HTTP.
 *
 * @param base such as {@code http://127.0.0.1:8080}, without a path
 * @param trust who vouches for it; null for those that Java trusts
 * @param key what it is shown with every call; null for nothing
 */
public record Endpoint(URI base, @Nullable SSLContext trust, @Nullable String key) {

  /**
   * Reads {@code http://HOST:PORT}, {@code https://HOST:PORT} or {@code HOST:PORT}.
   *
   * @throws IllegalArgumentException if the text is anything else
   */
  public static Endpoint parse(String text) {
    String stripped = text.strip().replaceFirst("/$", "");
    try {
      URI uri = new URI(stripped.contains("://") ? stripped : "http://" + stripped);
      boolean schemeKnown = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
      if (schemeKnown && uri.getHost() != null && uri.getRawPath().isEmpty()) {
        // User and password are never sent, and must not reach a message.
        String server = uri.getRawAuthority().replaceFirst(".*@", "");
        return new Endpoint(new URI(uri.getScheme() + "://" + server), null, null);
      }
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(notAnEndpoint(text)); // The cause quotes the text.
    }
    throw new IllegalArgumentException(notAnEndpoint(text));
  }

  /** The same one, for which others vouch. */
  Endpoint trusting(SSLContext vouching) {
    return new Endpoint(base, vouching, key);
  }

  /** The same one, which is shown a key with every call. */
  public Endpoint showing(String shown) {
    return new Endpoint(base, trust, shown);
  }

  /** The headers by which it knows who calls. */
  public Map<String, String> credentials() {
    return key == null ? Map.of() : Map.of("Authorization", "Bearer " + key);
  }

  /**
   * Another node of its cluster, which speaks as this one does.
   *
   * @param address as nodes tell it: {@code HOST:PORT}
   * @throws IllegalArgumentException if the address is anything else
   */
  public Endpoint neighbour(String address) {
    return new Endpoint(parse(base.getScheme() + "://" + address).base(), trust, key);
  }

  /** A connection for one call; nothing is sent yet. */
  public HttpURLConnection open(String path) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) base.resolve(path).toURL().openConnection();
    if (trust != null && connection instanceof HttpsURLConnection encrypted) {
      encrypted.setSSLSocketFactory(trust.getSocketFactory());
    }
    credentials().forEach(connection::setRequestProperty);
    return connection;
  }

  static String notAnEndpoint(String text) {
    return "'%s' is not an endpoint; write it like http://127.0.0.1:8080"
        .formatted(text.replaceFirst("(?s)^(\\w+://)?.*@", "$1(hidden)@"));
  }

  @Override
  public String toString() {
    return base.toString();
  }
}
