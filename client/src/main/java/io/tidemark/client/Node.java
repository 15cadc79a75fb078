package io.tidemark.client;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.concurrent.atomic.AtomicBoolean;

/** One address, and whether it is left alone for now. */
final class Node {
  private final String url;
  private final AtomicBoolean away = new AtomicBoolean();

  private Node(String url) {
    this.url = url;
  }

  /** Reads an address such as {@code http://10.0.0.1:8080}. */
  static Node at(String url) {
    if (!isAddress(url.strip())) {
      throw new IllegalArgumentException(
          "\"%s\" is no address of a node, such as http://10.0.0.1:8080"
              .formatted(withoutUser(url)));
    }
    return new Node(url.strip().replaceFirst("://[^/]*@", "://").replaceAll("/+$", ""));
  }

  /** User and password are never sent, and must not reach a message. */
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

  URI at(Call call) {
    return URI.create(url + call.path());
  }

  boolean isAway() {
    return away.get();
  }

  /** Returns whether it was not away before. */
  boolean leave() {
    return away.compareAndSet(false, true);
  }

  void comeBack() {
    away.set(false);
  }

  @Override
  public String toString() {
    return url;
  }
}
