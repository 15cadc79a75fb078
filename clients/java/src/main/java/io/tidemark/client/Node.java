package io.tidemark.client;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.concurrent.atomic.AtomicBoolean;

/** A node's address, and whether it is currently marked as down. */
final class Node {
  private final String url;
  private final AtomicBoolean away = new AtomicBoolean();

  private Node(String url) {
    this.url = url;
  }

  /** Parses an address such as {@code http://10.0.0.1:8080}. */
  static Node at(String url) {
    if (!isAddress(url.strip())) {
      String why =
          isAddress(url.strip().replace('_', 'x'))
              ? "has an underscore in its host name, which Java's HTTP client doesn't accept;"
                  + " use the IP address, or give the host an alias without one"
              : "is not a node address such as http://10.0.0.1:8080";
      throw new IllegalArgumentException("\"%s\" %s".formatted(withoutUser(url), why));
    }
    return new Node(url.strip().replaceFirst("://[^/]*@", "://").replaceAll("/+$", ""));
  }

  /** Removes the user and password, which are never sent and must not appear in messages. */
  private static String withoutUser(String url) {
    return url.replaceFirst("(?s)^(\\w+://)?.*@", "$1");
  }

  private static boolean isAddress(String url) {
    try {
      URI uri = new URI(url);
      return ("http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme()))
          && uri.getHost() != null
          && uri.getQuery() == null
          && uri.getFragment() == null;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  URI at(ClientRequest call) {
    return URI.create(url + call.path());
  }

  boolean isDown() {
    return away.get();
  }

  /** Marks the node as down; returns false if it already was. */
  boolean markDown() {
    return away.compareAndSet(false, true);
  }

  void markUp() {
    away.set(false);
  }

  @Override
  public String toString() {
    return url;
  }
}
