package io.tidemark.node.access;

import io.tidemark.clock.Ticker;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.node.access.jwt.PublicKeySelection;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.service.request.RequestContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the keys of external token issuers up to date. The leader fetches each issuer's keys
 * periodically, and any node fetches them after it sees a token with an unknown key. If a fetch
 * fails, the old keys stay.
 *
 * <p>Anyone can send such tokens, so a node fetches a URL at most three times in a row, and then
 * once in ten seconds. Entries with the same URL share their fetches.
 *
 * <p>Thread-safe.
 */
final class TokenIssuerKeys {

  /** Fetches the keys from a URL. Blocks. */
  @FunctionalInterface
  interface Source {
    List<String> at(String address) throws PublicKeyFetcher.FailedException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(TokenIssuerKeys.class);

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** How much unused time can be saved up for fetches without a pause. */
  private static final long BURST_NANOS = 2 * PAUSE_NANOS;

  private static final long COMMIT_SECONDS_MAX = 5;

  private final TokenState tokens;
  private final UnknownKeys unknownKeys;
  private final BooleanSupplier leads;
  private final Source fetch;
  private final Proposer proposer;
  private final Ticker ticker;
  private final Map<String, Pace> paces = new HashMap<>();

  /** When one URL was fetched, and may be fetched again. Guarded by the enclosing object. */
  private static final class Pace {
    long lastNanos;
    long nextNanos;
    boolean running;

    Pace(long now) {
      lastNanos = now;
      nextNanos = now - BURST_NANOS;
    }
  }

  TokenIssuerKeys(
      TokenState tokens,
      UnknownKeys unknownKeys,
      BooleanSupplier leads,
      Source fetch,
      Proposer proposer,
      Ticker ticker) {
    this.tokens = tokens;
    this.unknownKeys = unknownKeys;
    this.leads = leads;
    this.fetch = fetch;
    this.proposer = proposer;
    this.ticker = ticker;
    unknownKeys.fetchWith(this::tryFetch);
  }

  /** Starts the fetches that are due. Call it periodically; it never blocks. */
  void poll() {
    poll(_ -> false);
  }

  /** Also refreshes the keys that other nodes have found to be stale. */
  synchronized void poll(Predicate<TokenIssuerName> staleElsewhere) {
    Set<TokenIssuerName> wanted = unknownKeys.takeWanted();
    boolean leading = leads.getAsBoolean();
    Set<String> addresses = new HashSet<>();
    for (TokenIssuerRecord entry : tokens.tokenIssuers()) {
      String address = entry.trusted().keysFrom();
      if (address.isEmpty()) {
        continue;
      }
      addresses.add(address);
      boolean due = ticker.nanos() - paceOf(address).lastNanos >= REFRESH_NANOS;
      if (staleElsewhere.test(entry.name()) || wanted.contains(entry.name()) || (leading && due)) {
        var _ = tryFetch(address);
      }
    }
    paces.keySet().retainAll(addresses);
  }

  private Pace paceOf(String address) {
    return paces.computeIfAbsent(address, _ -> new Pace(ticker.nanos()));
  }

  /** Starts a fetch if the rate allows it, and returns whether one is running. */
  private synchronized boolean tryFetch(String address) {
    Pace pace = paceOf(address);
    long now = ticker.nanos();
    long saved = now - pace.nextNanos;
    if (!pace.running && saved >= 0) {
      pace.running = true;
      pace.lastNanos = now;
      pace.nextNanos = now - Math.min(saved, BURST_NANOS) + PAUSE_NANOS;
      var _ = Thread.ofVirtual().name("tidemark-issuer-keys").start(() -> run(address, pace));
    }
    return pace.running;
  }

  private void run(String address, Pace pace) {
    try {
      // Read before the fetch, so that the log rejects keys that a later fetch has overtaken.
      List<TokenIssuerRecord> entries =
          tokens.tokenIssuers().stream()
              .filter(entry -> entry.trusted().keysFrom().equals(address))
              .toList();
      renew(address, entries);
      entries.forEach(entry -> unknownKeys.clearWanted(entry.name()));
    } finally {
      synchronized (this) {
        pace.running = false;
      }
      unknownKeys.signal();
    }
  }

  private void renew(String address, List<TokenIssuerRecord> entries) {
    String names =
        entries.stream().map(entry -> entry.name().value()).collect(Collectors.joining(", "));
    UnknownKeys.Moment began = unknownKeys.now();
    PublicKeySelection selection;
    try {
      selection = PublicKeySelection.of(fetch.at(address));
    } catch (PublicKeyFetcher.FailedException e) {
      LOG.warn("issuer {} keeps its old keys: {}", names, e.getMessage());
      return;
    }
    selection.warnings().forEach(warning -> LOG.warn("issuer {}: {}", names, warning));
    List<String> keys = selection.keys();
    if (keys.isEmpty()) {
      LOG.warn("issuer {} publishes no usable keys at {}; its old keys stay", names, address);
      return;
    }
    unknownKeys.fetched(address, began, keys);
    CompletableFuture<?>[] proposals =
        entries.stream()
            .filter(entry -> !keys.equals(entry.keys()))
            .map(entry -> store(entry, keys))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(proposals)
        .completeOnTimeout(null, COMMIT_SECONDS_MAX, TimeUnit.SECONDS)
        .join();
  }

  private CompletableFuture<?> store(TokenIssuerRecord entry, List<String> keys) {
    LOG.info("issuer {} has changed its keys", entry.name());
    return proposer.propose(
        new TokenCommand.RenewTokenIssuerKeys(entry.name(), entry.revision(), keys),
        RequestContext.ofNode());
  }
}
