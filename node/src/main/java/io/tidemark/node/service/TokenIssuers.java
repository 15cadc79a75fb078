package io.tidemark.node.service;

import io.tidemark.core.access.IssuerName;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.node.service.AccessControl.Changed;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;

/**
 * Manages the external issuers whose tokens are accepted in addition to the cluster's own. Every
 * method can block until the request deadline, so call it from a virtual thread.
 */
public interface TokenIssuers {

  /**
   * Trusts an issuer, replacing any entry with the same name.
   *
   * @param keys a JWK set; empty to fetch the keys from the issuer
   */
  Result<Changed<Entry>> put(
      RequestContext context, IssuerName name, TokenIssuer trusted, String keys);

  /** Stops trusting an issuer. */
  Result<Changed<IssuerName>> delete(RequestContext context, IssuerName name);

  /** Returns all trusted issuers, ordered by name. */
  Result<List<Entry>> all(RequestContext context);

  /**
   * A trusted issuer.
   *
   * @param warnings what an operator should correct about it; usually none
   */
  record Entry(TokenIssuerRecord issuer, List<String> warnings) {}
}
