package io.tidemark.redis.keyspace;

import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.namespace.CounterHome;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.node.NodeServices;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.service.Caches;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.keyspace.Keyspace.Client;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the namespaces of keys, and caches those that are plain sequences with a frozen rule. A
 * second spelling needs its permissions on both its own name and the folded one. Thread-safe.
 */
final class KeyHomes {

  /** An entry takes about 250 bytes. */
  private static final int CACHED_MAX = Math.max(100_000, Caches.ENTRIES_MAX);

  /** A local read, a lost race for the folded name, one for the hashed name, and the last read. */
  private static final int ATTEMPTS_MAX = 4;

  private final NodeServices node;
  private final KeyCreation creation;
  private final Map<Cached, Home> plain = new ConcurrentHashMap<>();

  /**
   * A key in the cache.
   *
   * @param principal tells a tenant from a purged one of the same name
   */
  private record Cached(TenantId tenant, Principal principal, String key) {

    static Cached of(Caller caller, RedisKey key) {
      boolean permanent = caller.tenant().equals(TenantId.DEFAULT);
      return new Cached(
          caller.tenant(), permanent ? Principal.ANONYMOUS : caller.principal(), key.identity());
    }
  }

  /**
   * A key's namespace.
   *
   * @param ranged whether nodes hold its numbers in memory
   */
  record Home(NamespaceName name, boolean ranged) {}

  /**
   * A key that has a namespace.
   *
   * @param key {@linkplain RedisKey#at at its home}
   * @param created the namespace if this call created it. Otherwise it may be a deleted one
   */
  record Found(RedisKey key, @Nullable CounterStatus created) {}

  private record Place(RedisKey key, boolean vacant) {}

  KeyHomes(NodeServices node) {
    this.node = node;
    this.creation = new KeyCreation(node.admission());
  }

  /** Returns the cached namespace, or null. The caller's permission on it is not checked. */
  @Nullable Home cached(Caller caller, RedisKey key) {
    Home home = plain.get(Cached.of(caller, key));
    return home == null
            || home.name().equals(key.name())
            || caller.may(Permission.ISSUE, key.name())
        ? home
        : null;
  }

  void cache(Caller caller, RedisKey key, Home home) {
    Caches.put(plain, CACHED_MAX, Cached.of(caller, key), home);
  }

  void evict(Caller caller, RedisKey key) {
    plain.remove(Cached.of(caller, key));
  }

  /**
   * Returns the key {@linkplain RedisKey#at at its home}, or nothing if a linearizable read has
   * found that vacant. Blocks, and throws a {@link ProblemException}.
   *
   * @param permissions the caller has them on the key's folded name
   */
  Optional<RedisKey> find(Client client, RedisKey key, Set<Permission> permissions) {
    Result<Place> local = place(client, key, permissions, Consistency.LOCAL);
    Place place =
        mayLackOptIn(local) || local.orThrow().vacant()
            ? place(client, key, permissions, Consistency.LINEARIZABLE).orThrow()
            : local.orThrow();
    return place.vacant() ? Optional.empty() : Optional.of(place.key());
  }

  /** Like {@link #find}, but creates a missing namespace with a rule and the key's description. */
  Found findOrCreate(Client client, RedisKey key, Set<Permission> permissions, NamespaceRule rule) {
    for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      boolean local = attempt == 1;
      Result<Place> place =
          place(client, key, permissions, local ? Consistency.LOCAL : Consistency.LINEARIZABLE);
      if (local && mayLackOptIn(place)) {
        continue;
      }
      RedisKey placed = place.orThrow().key();
      if (!place.orThrow().vacant()) {
        return new Found(placed, null);
      }
      Result<CounterStatus> created =
          creation.createNew(client, placed, rule.withDescription(placed.description()));
      boolean mayExist =
          created.failedWith(Problem.Code.PRECONDITION_FAILED)
              || (local && created.failedWith(Problem.Code.NOT_ALLOWED));
      if (!mayExist) {
        return new Found(placed, created.orThrow());
      }
    }
    throw ProblemException.unavailable(
        Problem.Code.PRECONDITION_FAILED,
        "namespace %s was changed concurrently; retry".formatted(key.name()));
  }

  private Result<Place> place(
      Client client, RedisKey key, Set<Permission> permissions, Consistency consistency) {
    return Result.attempt(() -> {
      CounterHome home = client.login().keyspace().home(client, key, consistency).orThrow();
      RedisKey placed = key.at(new NamespaceName(home.name()));
      Problem refusal =
          placed.name().equals(key.name())
              ? null
              : refusal(client.context().caller(), permissions, placed.name());
      if (refusal != null) {
        throw new ProblemException(refusal);
      }
      return new Place(placed, home.vacant());
    });
  }

  /** A local read refuses a second spelling until this node has applied an operator's opt-in. */
  private static boolean mayLackOptIn(Result<Place> local) {
    return local.failedWith(Problem.Code.PRECONDITION_FAILED);
  }

  /** Returns why a caller lacks one of the permissions on a namespace, or null. */
  @Nullable Problem refusal(Caller caller, Set<Permission> permissions, NamespaceName name) {
    for (Permission permission : permissions) {
      Problem refusal = node.admission().refusal(caller, permission, name);
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }
}
