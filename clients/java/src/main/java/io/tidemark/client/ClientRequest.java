package io.tidemark.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * An HTTP request that is safe to retry: it is idempotent, or at worst burns numbers.
 *
 * @param path the encoded path and query
 * @param body empty if there is none
 * @param idempotencyKey lets nodes recognize a retry; empty if not needed
 * @param durable whether it goes through the Raft log, and so is fastest on the leader
 * @param unlessShared for a void: whether it spares an attempt that was opened more than once
 */
record ClientRequest(
    String method,
    String path,
    String body,
    String idempotencyKey,
    boolean durable,
    boolean unlessShared) {

  ClientRequest(String method, String path, String body, String idempotencyKey) {
    this(method, path, body, idempotencyKey, !method.equals("GET"), false);
  }

  static ClientRequest get(String path) {
    return new ClientRequest("GET", path, "", "");
  }

  static ClientRequest post(String path, Map<String, Object> fields) {
    return new ClientRequest("POST", path, Json.write(fields), "");
  }

  ClientRequest withIdempotencyKey(String key) {
    return new ClientRequest(method, path, body, key, durable, unlessShared);
  }

  ClientRequest withDurable(boolean value) {
    return new ClientRequest(method, path, body, idempotencyKey, value, unlessShared);
  }

  ClientRequest withUnlessShared() {
    return new ClientRequest(method, path, body, idempotencyKey, durable, true);
  }

  /** Returns whether a segment of the path is empty, so that it could match another route. */
  boolean hasEmptySegment() {
    return path.contains("//") || path.contains("/?") || path.endsWith("/");
  }

  /** Returns the method and the route, without anything that the caller chose. */
  String operation() {
    return method
        + " "
        + path.replaceFirst("\\?.*", "")
            .replaceFirst("^(/v1/(?:namespaces|leases))/[^/]+", "$1/{name}")
            .replaceFirst("^/v1/transactions/[^/]+", "/v1/transactions/{id}")
            .replaceFirst("/refs/[^/]+", "/refs/{ref}");
  }

  /** Encodes a path segment. */
  static String segment(String text) {
    // The encoder would write a question mark, and so name another document.
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw new IllegalArgumentException(
          "'" + text + "' has half of a surrogate pair; don't cut text inside a character");
    }
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
