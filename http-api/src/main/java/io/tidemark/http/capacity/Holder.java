package io.tidemark.http.capacity;

import io.tidemark.node.service.request.Caller;

/**
 * Whose share a request or connection counts against. Addresses play no part, because all clients
 * behind a load balancer have the same one.
 *
 * @param tenant the tenant's name; empty if it is not known
 */
public record Holder(String tenant) {

  /** Callers without a valid credential, and connections that have sent no request. */
  public static final Holder UNIDENTIFIED = new Holder("");

  /** Returns the caller's tenant, or {@link #UNIDENTIFIED}. */
  public static Holder of(Caller caller) {
    return caller.isAnonymous() && !caller.open()
        ? UNIDENTIFIED
        : new Holder(caller.tenant().value());
  }
}
