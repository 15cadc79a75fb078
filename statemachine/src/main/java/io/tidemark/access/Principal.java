package io.tidemark.access;

import java.util.Optional;

/**
 * The identity behind a request, as recorded in the log and in reports.
 *
 * @param text the type of principal, a colon and a name; empty for the node itself, and for
 *     unauthenticated callers while authentication is not required
 */
public record Principal(String text) {

  /** An unauthenticated caller. */
  public static final Principal ANONYMOUS = new Principal("");

  private static final String KEY = "key:";
  private static final String DISK = "disk:";
  private static final String TOKEN = "token:";

  /** Returns the principal of an API key and of tokens issued for it. It survives key rotation. */
  public static Principal of(AccessKeyId key) {
    return new Principal(KEY + key);
  }

  /** Returns the principal of a caller that can read a node's data directory. */
  public static Principal ofDisk(String node) {
    return new Principal(DISK + node);
  }

  /** Returns the principal of a token from an external issuer. */
  public static Principal ofToken(String issuer, String subject) {
    return new Principal(TOKEN + issuer + ":" + subject);
  }

  /** Returns the principal's API key id; empty if it has none. */
  public Optional<AccessKeyId> key() {
    return text.startsWith(KEY) && AccessKeyId.isValid(text.substring(KEY.length()))
        ? Optional.of(new AccessKeyId(text.substring(KEY.length())))
        : Optional.empty();
  }

  /** Returns the issuer's part of an external token's principal, and any other unchanged. */
  public Principal withoutSubject() {
    int end = text.startsWith(TOKEN) ? text.indexOf(':', TOKEN.length()) : -1;
    return end < 0 ? this : new Principal(text.substring(0, end));
  }

  /** Returns whether the caller proved that it can read this node's data directory. */
  public boolean isDiskOf(String node) {
    return text.equals(DISK + node);
  }

  @Override
  public String toString() {
    return text.isEmpty() ? "anonymous" : text;
  }
}
