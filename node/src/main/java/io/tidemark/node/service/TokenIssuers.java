package io.tidemark.node.service;

import io.tidemark.core.IssuerName;
import io.tidemark.core.TokenIssuer;
import io.tidemark.core.TokenIssuerRecord;
import io.tidemark.node.service.AccessControl.Changed;
import java.util.List;

/**
 * Says whose tokens count beside the cluster's own. Every method blocks, up to the node's deadline:
 * call it from a virtual thread.
 */
public interface TokenIssuers {

  /**
   * Trusts an issuer, in the place of whoever had the name.
   *
   * @param keys a JWK set; empty if the keys are to be fetched
   */
  Answer<Changed<Entry>> put(
      RequestContext context, IssuerName name, TokenIssuer trusted, String keys);

  /** Trusts an issuer no longer. */
  Answer<Changed<IssuerName>> delete(RequestContext context, IssuerName name);

  /** All who are trusted, in the order of their names. */
  Answer<List<Entry>> all(RequestContext context);

  /**
   * A trusted issuer.
   *
   * @param warnings what an operator should correct about it; usually none
   */
  record Entry(TokenIssuerRecord issuer, List<String> warnings) {}
}
