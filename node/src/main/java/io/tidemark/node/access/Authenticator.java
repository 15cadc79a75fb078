package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grants;
import io.tidemark.access.Principal;
import io.tidemark.clock.Ticker;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.TokenVerifier.Verification;
import io.tidemark.node.access.quota.Quotas;
import io.tidemark.node.config.Network;
import io.tidemark.node.service.Caches;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.IdQuota;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates credentials against this node's applied state, and caches the results.
 *
 * <ol>
 *   <li>A cached result is valid until the replicated state changes it: every access change and
 *       every key expiry starts a new {@linkplain #generation generation}.
 *   <li>A credential is reported as invalid only if that is certain. There is no result for one
 *       that this node may not have applied yet. A key id that this cluster never generated is
 *       certainly invalid.
 *   <li>Tenants other than {@link TenantId#DEFAULT} can only be reached with a credential, so their
 *       grants apply in every access mode. An invalid key that may have belonged to another tenant
 *       never falls back to the default tenant: its owner would get IDs from a different namespace
 *       with the same name.
 *   <li>There is no result for an {@linkplain ApiKeyRecord#unconfirmed unconfirmed} secret. So once
 *       a new secret has worked on any node, the log refuses a rotation by the old one.
 *   <li>No credential of a deleted tenant is valid, even if its token issuer is still stored.
 * </ol>
 *
 * <p>Thread-safe.
 */
final class Authenticator {

  /** The maximum number of cached tokens and invalid credentials, which can be long. */
  private static final int OTHERS_MAX = 20_000;

  /** Longer invalid credentials are not cached, because any client can make them up. */
  private static final int INVALID_LENGTH_MAX = 2_048;

  /** How long an invalid credential stays cached. */
  private static final long INVALID_CACHE_NANOS = 1_000_000_000;

  private static final String UNNAMED_CLIENT =
      "an unknown address: no trusted proxy named the client in X-Forwarded-For";

  private final AccessState state;
  private final TokenVerifier tokens;
  private final Quotas allowances;
  private final Ticker ticker;
  private final Set<AccessKeyId> used = ConcurrentHashMap.newKeySet();
  private volatile Settings settings;

  /** Valid API keys have their own cache, so that made-up credentials can't evict them. */
  private volatile Map<String, Cached> validKeys = new ConcurrentHashMap<>();

  private volatile Map<String, Cached> others = new ConcurrentHashMap<>();

  /** The earliest expiry among the credentials of cached callers. */
  private long nextEndMillis = Long.MAX_VALUE;

  /** The access mode and the generation, which are read together. */
  private record Settings(AccessMode mode, long generation) {}

  /**
   * A cached authentication result.
   *
   * @param networks the networks from which the credential is valid; empty for any
   * @param invalidUntilNanos for an invalid credential, when to check it again
   */
  private record Cached(
      Caller caller, List<Network> networks, long generation, long invalidUntilNanos) {}

  /**
   * Creates an empty cache over this node's applied state.
   *
   * @param ticker monotonic clock
   */
  Authenticator(AccessState state, TokenVerifier tokens, Quotas allowances, Ticker ticker) {
    this.state = state;
    this.tokens = tokens;
    this.allowances = allowances;
    this.ticker = ticker;
    this.settings = new Settings(state.access().mode(), 0);
  }

  /** Starts a new generation. Call it after applying an access change, and periodically. */
  synchronized void renew() {
    nextEndMillis = Long.MAX_VALUE;
    settings = new Settings(state.access().mode(), settings.generation() + 1);
    // Clearing would take time in proportion to the largest size that a map ever had.
    validKeys = new ConcurrentHashMap<>();
    others = new ConcurrentHashMap<>();
  }

  /** Starts a new generation if a cached credential has expired. Call it periodically. */
  synchronized void sweep() {
    if (state.replicatedMillis() >= nextEndMillis) {
      renew();
    }
  }

  /** Returns the keys that were used since the last call. */
  Set<AccessKeyId> takeUsed() {
    Set<AccessKeyId> taken = new HashSet<>(used);
    used.removeAll(taken);
    return taken;
  }

  /** Returns the access mode. */
  AccessMode mode() {
    return settings.mode();
  }

  /** Returns a counter that increases whenever the cache is invalidated. */
  long generation() {
    return settings.generation();
  }

  /**
   * Authenticates a credential, or returns null if that requires a quorum read or a token issuer's
   * new key.
   */
  @Nullable Caller authenticateCached(Credential credential) {
    String text = credential.text();
    Settings now = settings;
    if (text == null) {
      return now.mode() == AccessMode.OFF
          ? Caller.ANYONE
          : Caller.unknown(isOpen(now), "", credential.from().getHostAddress());
    }
    Cached known = validKeys.get(text);
    if (known == null || known.generation() != now.generation()) {
      known = others.get(text);
    }
    if (known == null
        || known.generation() != now.generation()
        || (!known.caller().fault().isEmpty() && known.invalidUntilNanos() - ticker.nanos() <= 0)) {
      known = lookUp(text, false);
    }
    return known == null ? null : callerOf(credential, known, now);
  }

  /**
   * Authenticates a credential after a linearizable read has brought this node up to date. Returns
   * null if there is still no result.
   */
  @Nullable Caller authenticateAfterRead(Credential credential) {
    Cached known = lookUp(credential.text() == null ? "" : credential.text(), true);
    return known == null ? null : callerOf(credential, known, settings);
  }

  /**
   * Looks up a credential in this node's applied state.
   *
   * @param certain whether that state includes everything committed before the call
   * @return null if the quorum may have newer state
   */
  private @Nullable Cached lookUp(String text, boolean certain) {
    Settings now = settings;
    if (Credential.isToken(text)) {
      return lookUpToken(text, certain, now);
    }
    ApiKeyText key = ApiKeyText.parse(text).orElse(null);
    if (key == null) {
      // Not cached: the check is cheap, and the text can be long.
      return invalid(
          now,
          isOpen(now),
          text.startsWith(ApiKeyText.PREFIX)
              ? "the key is mistyped or incomplete"
              : "the credential is neither a token nor a Tidemark API key, which begins with "
                  + ApiKeyText.PREFIX);
    }
    ApiKeyRecord stored = state.key(key.id());
    if (stored == null && !state.isAbsent(key.id())) {
      return null;
    }
    long millis = state.replicatedMillis();
    if (stored != null && stored.accepts(key.hash(), millis)) {
      return stored.awaits(key.hash())
          ? null
          : cache(text, holder(stored, stored.endOf(key.hash()), key, now));
    }
    boolean open = isOpen(now) && mayBeOfDefault(stored);
    if (stored != null && !stored.isLive(millis)) {
      return cache(text, invalid(now, open, "key %s has expired".formatted(key.id())));
    }
    ClusterSecret secret = state.secret();
    boolean generatedHere =
        stored != null || secret == null || new AccessKeyIds(secret).isOwn(key.id());
    if (generatedHere && !certain) {
      return null;
    }
    return cache(
        text,
        generatedHere
            ? invalid(now, open, "key %s was revoked or rotated".formatted(key.id()))
            : invalid(now, isOpen(now), "the key does not belong to this cluster"));
  }

  /** Returns whether an invalid key can only have belonged to the default tenant. */
  private boolean mayBeOfDefault(@Nullable ApiKeyRecord stored) {
    return stored == null
        ? !state.hasTenants() && !state.hasDeletedTenants()
        : stored.tenant().equals(TenantId.DEFAULT);
  }

  /** Looks up a token. The cluster's own tokens act as their key while both are valid. */
  private @Nullable Cached lookUpToken(String text, boolean certain, Settings now) {
    boolean open = isOpen(now) && mayBeOfDefault(null);
    return switch (tokens.read(text)) {
      case Verification.Invalid(String fault) -> cache(text, invalid(now, open, fault));
      case Verification.UnknownKey(String fault) ->
          certain ? cache(text, invalid(now, open, fault)) : null;
      // While requests are allowed anyway, they must not depend on the token's issuer.
      case Verification.KeyPending _ ->
          open ? cache(text, invalid(now, true, Verification.KeyPending.DETAIL)) : null;
      case Verification.OfTokenIssuer token -> cache(text, ofIssuer(token, now));
      case Verification.OfKey token -> {
        ApiKeyRecord stored = state.key(token.key());
        long endMillis = stored == null ? 0 : token.endOf(stored);
        if (stored != null && state.replicatedMillis() < endMillis) {
          yield cache(text, holder(stored, endMillis, /* secret= */ null, now));
        }
        yield certain && (stored != null || state.isAbsent(token.key()))
            ? cache(
                text,
                invalid(
                    now,
                    isOpen(now) && mayBeOfDefault(stored),
                    "key %s of the token has expired, or was revoked or rotated"
                        .formatted(token.key())))
            : null;
      }
    };
  }

  private Cached ofIssuer(Verification.OfTokenIssuer token, Settings now) {
    TenantRecord tenant = state.tenant(token.tokenIssuer().tenant());
    if (tenant == null) {
      return invalid(now, false, "the token's tenant was deleted");
    }
    // The name may have passed to a new tenant while the signature was verified.
    if (!tokens.isStillTrusted(token.tokenIssuer())) {
      return invalid(
          now,
          isOpen(now) && mayBeOfDefault(null),
          "the token's issuer (iss) is no longer trusted");
    }
    trackExpiry(token.endMillis());
    return new Cached(
        caller(
            Principal.ofToken(token.tokenIssuer().name().value(), token.subject()),
            token.tokenIssuer().tenant(),
            token.grants(),
            allowances.of(tenant),
            now),
        List.of(),
        now.generation(),
        0);
  }

  private Cached holder(
      ApiKeyRecord stored, long endMillis, @Nullable ApiKeyText secret, Settings now) {
    TenantRecord tenant = state.tenant(stored.tenant());
    if (tenant == null) {
      return invalid(now, false, "the tenant of key %s was deleted".formatted(stored.id()));
    }
    trackExpiry(endMillis);
    used.add(stored.id());
    IdQuota allowance = allowances.of(stored, tenant);
    List<Network> networks =
        stored.terms().networks().stream()
            .flatMap(network -> Network.parse(network).stream())
            .toList();
    Caller caller =
        caller(Principal.of(stored.id()), stored.tenant(), stored.terms().grants(), allowance, now);
    boolean temporary = secret == null || !stored.secrets().current().isSame(secret.hash());
    return new Cached(caller.presenting(secret, temporary), networks, now.generation(), 0);
  }

  private static Caller caller(
      Principal principal, TenantId tenant, Grants grants, IdQuota allowance, Settings now) {
    boolean open = isOpen(now) && tenant.equals(TenantId.DEFAULT);
    return new Caller(principal, tenant, grants, open, "", "", allowance);
  }

  private Cached invalid(Settings now, boolean open, String fault) {
    return new Cached(
        Caller.unknown(open, fault, ""),
        List.of(),
        now.generation(),
        ticker.nanos() + INVALID_CACHE_NANOS);
  }

  private Cached cache(String text, Cached known) {
    if (text.length() > INVALID_LENGTH_MAX && !known.caller().fault().isEmpty()) {
      return known;
    }
    if (known.caller().fault().isEmpty() && !Credential.isToken(text)) {
      Caches.put(validKeys, Caches.ENTRIES_MAX, text, known);
    } else {
      Caches.put(others, OTHERS_MAX, text, known);
    }
    return known;
  }

  private static boolean isOpen(Settings now) {
    return now.mode() != AccessMode.ENFORCE;
  }

  private static Caller callerOf(Credential credential, Cached known, Settings now) {
    Caller caller = at(credential.from(), known, now);
    return credential.mustBeValid() && caller.isAnonymous() ? caller.enforced() : caller;
  }

  private static Caller at(InetAddress address, Cached known, Settings now) {
    boolean named = !address.equals(Credential.UNKNOWN_ADDRESS);
    boolean allowed =
        known.networks().isEmpty()
            || (named && known.networks().stream().anyMatch(network -> network.contains(address)));
    return allowed
        ? known.caller().at(address.getHostAddress())
        : Caller.unknown(
            isOpen(now) && known.caller().tenant().equals(TenantId.DEFAULT),
            "%s is not valid from %s"
                .formatted(
                    known.caller().principal(), named ? address.getHostAddress() : UNNAMED_CLIENT),
            address.getHostAddress());
  }

  private synchronized void trackExpiry(long endMillis) {
    nextEndMillis = Math.min(nextEndMillis, endMillis);
  }
}
