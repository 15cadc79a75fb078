package io.tidemark.node.service.request;

import io.tidemark.core.value.TenantId;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * What a caller presents for authentication.
 *
 * @param text an API key or a token; null if none was presented
 * @param from the client address
 * @param tenant the tenant that the request names; null for the caller's own
 * @param mustBeValid whether an invalid text is refused even while access is not enforced
 */
public record Credential(
    @Nullable String text, InetAddress from, @Nullable TenantId tenant, boolean mustBeValid) {

  /** Stands for a client that a trusted proxy did not name. It is in none of a key's networks. */
  public static final InetAddress UNKNOWN_ADDRESS = InetAddress.ofLiteral("0.0.0.0");

  private static final InetAddress LOCAL_IPV4 = InetAddress.ofLiteral("127.0.0.1");
  private static final InetAddress LOCAL_IPV6 = InetAddress.ofLiteral("::1");

  /** Creates a credential for a request that names no tenant. */
  public Credential(@Nullable String text, InetAddress from) {
    this(text, from, null, false);
  }

  /** Returns whether a credential looks like a JWT. */
  public static boolean isToken(@Nullable String text) {
    return text != null && text.startsWith("eyJ");
  }

  /**
   * Returns whether a client is on this machine. Other loopback addresses don't count, because a
   * sidecar passes on remote clients from them; Istio's uses 127.0.0.6.
   */
  public static boolean isLocal(InetAddress client) {
    return client.equals(LOCAL_IPV4) || client.equals(LOCAL_IPV6);
  }

  /** Returns a copy that names a tenant. */
  Credential in(TenantId other) {
    return new Credential(text, from, other, mustBeValid);
  }

  /** Returns a copy that must be valid in every access mode. */
  public Credential required() {
    return new Credential(text, from, tenant, true);
  }

  /** Omits the secret. */
  @Override
  public String toString() {
    return "Credential[%s, from %s]".formatted(text == null ? "none" : "hidden", from);
  }
}
