package io.tidemark.node.access;

import io.tidemark.core.access.IssuerName;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.node.access.jwt.KeySelection;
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
 * contacts an issuer more than once a minute. If a fetch fails, the old keys stay.
 */
final class IssuerKeys {

  /** Fetches the keys from a URL. Blocks. */
  @FunctionalInterface
  interface Source {
    List<String> at(String address) throws KeyFetcher.FailedException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);

  private static final long PAUSE_NANOS = TokenIssuerRecord.KEYS_PAUSE_MILLIS * 1_000_000;
  private static final long REFRESH_NANOS = 10 * PAUSE_NANOS;

  private final TokenState tokens;
  private final ExternalTokens seen;
  private final BooleanSupplier leads;
  private final Source fetch;
  private final Proposer proposer;
  private final LongSupplier nanos;
  private final Map<IssuerName, Long> fetchedNanos = new HashMap<>();

  IssuerKeys(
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
  synchronized void poll(Predicate<IssuerName> staleElsewhere) {
    Set<IssuerName> wanted = seen.takeWanted();
    boolean leading = leads.getAsBoolean();
    long now = nanos.getAsLong();
    for (TokenIssuerRecord issuer : tokens.issuers()) {
      if (issuer.trusted().keysFrom().isEmpty()) {
        continue;
      }
      // The request that stored the issuer has just fetched its keys.
      long since = now - fetchedNanos.computeIfAbsent(issuer.name(), name -> now - PAUSE_NANOS);
      if (since >= PAUSE_NANOS
          && (wanted.contains(issuer.name())
              || staleElsewhere.test(issuer.name())
              || (leading && since >= REFRESH_NANOS))) {
        fetchedNanos.put(issuer.name(), now);
        var _ = Thread.ofVirtual().name("tidemark-issuer-keys").start(() -> renew(issuer));
      }
    }
  }

  private void renew(TokenIssuerRecord issuer) {
    KeySelection selection;
    try {
      selection = KeySelection.of(fetch.at(issuer.trusted().keysFrom()), tokens.featureLevel());
    } catch (KeyFetcher.FailedException e) {
      LOG.warn("issuer {} keeps its old keys: {}", issuer.name(), e.getMessage());
      return;
    }
    selection.warnings().forEach(warning -> LOG.warn("issuer {}: {}", issuer.name(), warning));
    List<String> keys = selection.keys();
    if (keys.isEmpty()) {
      LOG.warn(
          "issuer {} publishes no usable keys at {}; its old keys stay",
          issuer.name(),
          issuer.trusted().keysFrom());
    } else if (!keys.equals(issuer.keys())) {
      LOG.info("issuer {} has changed its keys", issuer.name());
      var _ =
          proposer.propose(
              new TokenCommand.RenewIssuerKeys(issuer.name(), issuer.revision(), keys),
              RequestContext.ofNode());
    }
  }
}
