package io.tidemark.node.access;

import io.tidemark.access.SecretHash;
import io.tidemark.clock.Ticker;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.node.access.TokenVerifier.Verification.KeyPending;
import io.tidemark.node.service.request.Caller;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks external tokens whose signing key this node doesn't have. Providers sign with a new key as
 * soon as they publish it, so such a token may well be valid.
 *
 * <ol>
 *   <li>A member rejects it only after a fetch that began after the token first arrived.
 *   <li>An issuer node asks its voter to fetch, and learns only of changes. It rejects the token
 *       after two minutes.
 *   <li>Until then the key is pending. A limited number of requests wait for it, briefly.
 * </ol>
 *
 * <p>Thread-safe. Only {@link #await} blocks.
 */
final class UnknownKeys {

  private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);
  private static final int WAITING_MAX = 100;

  /** How long a fetch proves that a key is not published. It may have come from a stale cache. */
  private static final long PROOF_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** Outlasts the minute for which a voter of an earlier version pauses between fetches. */
  private static final long ISSUER_PENDING_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** The maximum number of remembered tokens. One that is forgotten is pending again. */
  private static final int TOKENS_MAX = 10_000;

  private final Ticker ticker;
  private final AtomicLong order = new AtomicLong();
  private final Map<SecretHash, Moment> arrivals = new ConcurrentHashMap<>();
  private final Map<String, Fetch> fetches = new ConcurrentHashMap<>();
  private final Set<TokenIssuerName> wanted = ConcurrentHashMap.newKeySet();
  private final Semaphore waiting = new Semaphore(WAITING_MAX);
  private final AtomicReference<CountDownLatch> change =
      new AtomicReference<>(new CountDownLatch(1));

  /** Null on an issuer node. */
  private volatile @Nullable Predicate<String> fetcher;

  /** A time, with a counter that orders moments at which the clock reads the same. */
  record Moment(long order, long nanos) {}

  private record Fetch(Moment began, List<String> keys) {}

  UnknownKeys(Ticker ticker) {
    this.ticker = ticker;
  }

  /**
   * Lets waiting requests start fetches.
   *
   * @param tryFetch starts fetching a URL if it may, and returns whether a fetch is running
   */
  void fetchWith(Predicate<String> tryFetch) {
    fetcher = tryFetch;
  }

  Moment now() {
    return new Moment(order.incrementAndGet(), ticker.nanos());
  }

  /** Records a successful fetch. */
  void fetched(String address, Moment began, List<String> keys) {
    fetches.values().removeIf(this::isOutdated);
    fetches.put(address, new Fetch(began, keys));
  }

  /** Wakes the waiting requests, after a fetch has ended or the stored keys have changed. */
  void signal() {
    change.getAndSet(new CountDownLatch(1)).countDown();
  }

  /** Returns the entries for which a key was pending since the last call. */
  Set<TokenIssuerName> takeWanted() {
    Set<TokenIssuerName> taken = Set.copyOf(wanted);
    wanted.removeAll(taken);
    return taken;
  }

  /** Drops the request for a fetch that has ended. A token that needs another one asks again. */
  void clearWanted(TokenIssuerName entry) {
    wanted.remove(entry);
  }

  /**
   * Returns which of the entries that lack a token's key may still get it, and requests their keys.
   */
  List<TokenIssuerRecord> pending(SecretHash token, List<TokenIssuerRecord> lacking) {
    List<TokenIssuerRecord> pending =
        lacking.stream().filter(entry -> isPending(token, entry)).toList();
    pending.forEach(entry -> wanted.add(entry.name()));
    return pending;
  }

  private boolean isPending(SecretHash token, TokenIssuerRecord entry) {
    if (entry.trusted().keysFrom().isEmpty()) {
      return false;
    }
    if (fetcher == null) {
      return ticker.nanos() - arrivalOf(token).nanos() < ISSUER_PENDING_NANOS;
    }
    Fetch fetch = fetchAfter(arrivalOf(token), entry);
    return fetch == null || !fetch.keys().equals(entry.keys());
  }

  /**
   * Waits for a pending key, unless no fetch may start now or too many requests are waiting.
   *
   * @param authenticate returns null while the key is pending
   * @return null if it still is
   */
  @Nullable Caller await(KeyPending pending, Supplier<@Nullable Caller> authenticate) {
    if (!waiting.tryAcquire()) {
      return null;
    }
    try {
      // The latch waits in real time, whichever clock was injected.
      long deadline = System.nanoTime() + WAIT_NANOS_MAX;
      while (true) {
        CountDownLatch next = change.get();
        boolean expected = requestKeys(pending);
        Caller caller = authenticate.get();
        long left = deadline - System.nanoTime();
        if (caller != null || !expected || left <= 0 || !next.await(left, TimeUnit.NANOSECONDS)) {
          return caller;
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return null;
    } finally {
      waiting.release();
    }
  }

  /** Returns whether keys are being fetched, or were fetched and only have to be applied. */
  private boolean requestKeys(KeyPending pending) {
    Predicate<String> tryFetch = fetcher;
    Moment arrival = arrivalOf(pending.token());
    boolean expected = false;
    for (TokenIssuerRecord entry : pending.entries()) {
      expected |=
          tryFetch == null
              || fetchAfter(arrival, entry) != null
              || tryFetch.test(entry.trusted().keysFrom());
    }
    return expected;
  }

  private Moment arrivalOf(SecretHash token) {
    if (arrivals.size() >= TOKENS_MAX) {
      arrivals.clear();
    }
    return arrivals.computeIfAbsent(token, _ -> now());
  }

  private @Nullable Fetch fetchAfter(Moment arrival, TokenIssuerRecord entry) {
    Fetch fetch = fetches.get(entry.trusted().keysFrom());
    return fetch != null && fetch.began().order() > arrival.order() && !isOutdated(fetch)
        ? fetch
        : null;
  }

  private boolean isOutdated(Fetch fetch) {
    return ticker.nanos() - fetch.began().nanos() >= PROOF_NANOS;
  }
}
