package io.tidemark.node.access;

import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.node.access.jwt.PublicKeySelection;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.service.request.RequestContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the keys of external token issuers up to date. The leader fetches each issuer's keys
 * periodically, and any node fetches them after it sees a token with an unknown key. No node
 * contacts a token issuer more than once a minute. If a fetch fails, the old keys stay.
 */
final class TokenIssuerKeys {

  /** Fetches the keys from a URL. Blocks. */
  @FunctionalInterface
  interface Source {
    List<String> at(String address) throws PublicKeyFetcher.FailedException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(TokenIssuerKeys.class);

  private static final long PAUSE_NANOS = TokenIssuerRecord.KEYS_PAUSE_MILLIS * 1_000_000;
  private static final long REFRESH_NANOS = 10 * PAUSE_NANOS;

  private final TokenState tokens;
  private final ExternalTokens seen;
  private final BooleanSupplier leads;
  private final Source fetch;
  private final Proposer proposer;
  private final LongSupplier nanos;
  private final Map<TokenIssuerName, Long> fetchedNanos = new HashMap<>();

  TokenIssuerKeys(
      TokenState tokens,
      ExternalTokens seen,
      BooleanSupplier leads,
      Source fetch,
      Proposer proposer,
      LongSupplier nanos) {
    this.tokens = tokens;
    this.seen = seen;
    this.leads = leads;
    this.fetch = fetch;
    this.proposer = proposer;
    this.nanos = nanos;
  }

  /** Starts the fetches that are due. Call it periodically; it never blocks. */
  void poll() {
    poll(_ -> false);
  }

  /** Also refreshes the keys that other nodes have found to be stale. */
  synchronized void poll(Predicate<TokenIssuerName> staleElsewhere) {
    Set<TokenIssuerName> wanted = seen.takeWanted();
    boolean leading = leads.getAsBoolean();
    long now = nanos.getAsLong();
    for (TokenIssuerRecord tokenIssuer : tokens.tokenIssuers()) {
      if (tokenIssuer.trusted().keysFrom().isEmpty()) {
        continue;
      }
      // The request that stored the issuer has just fetched its keys.
      long since =
          now - fetchedNanos.computeIfAbsent(tokenIssuer.name(), name -> now - PAUSE_NANOS);
      if (since >= PAUSE_NANOS
          && (wanted.contains(tokenIssuer.name())
              || staleElsewhere.test(tokenIssuer.name())
              || (leading && since >= REFRESH_NANOS))) {
        fetchedNanos.put(tokenIssuer.name(), now);
        var _ = Thread.ofVirtual().name("tidemark-issuer-keys").start(() -> renew(tokenIssuer));
      }
    }
  }

  private void renew(TokenIssuerRecord tokenIssuer) {
    PublicKeySelection selection;
    try {
      selection =
          PublicKeySelection.of(fetch.at(tokenIssuer.trusted().keysFrom()), tokens.featureLevel());
    } catch (PublicKeyFetcher.FailedException e) {
      LOG.warn("issuer {} keeps its old keys: {}", tokenIssuer.name(), e.getMessage());
      return;
    }
    selection.warnings().forEach(warning -> LOG.warn("issuer {}: {}", tokenIssuer.name(), warning));
    List<String> keys = selection.keys();
    if (keys.isEmpty()) {
      LOG.warn(
          "issuer {} publishes no usable keys at {}; its old keys stay",
          tokenIssuer.name(),
          tokenIssuer.trusted().keysFrom());
    } else if (!keys.equals(tokenIssuer.keys())) {
      LOG.info("issuer {} has changed its keys", tokenIssuer.name());
      var _ =
          proposer.propose(
              new TokenCommand.RenewTokenIssuerKeys(
                  tokenIssuer.name(), tokenIssuer.revision(), keys),
              RequestContext.ofNode());
    }
  }
}
