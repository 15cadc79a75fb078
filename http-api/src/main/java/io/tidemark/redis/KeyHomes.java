package io.tidemark.redis;

import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.namespace.CounterHome;
import io.tidemark.node.NodeServices;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.service.Caches;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.Counters.Client;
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

  /** Handles a key that has a namespace. */
  interface IfStored<T> {

    /** Returns the result. */
    Result<T> apply(RedisKey key);
  }

  /** Handles a key that has no namespace yet. */
  interface IfVacant<T> {

    /**
     * Returns the result, or nothing to look for the namespace again.
     *
     * @param confirmed whether a linearizable read has found none
     */
    Optional<Result<T>> apply(RedisKey key, boolean confirmed);
  }

  KeyHomes(NodeServices node) {
    this.node = node;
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
   * Continues with the key {@linkplain RedisKey#at at its home}. Blocks.
   *
   * @param permissions the caller has them on the key's folded name
   */
  <T> Result<T> atHome(
      Client client,
      RedisKey key,
      Set<Permission> permissions,
      IfStored<T> ifStored,
      IfVacant<T> ifVacant) {
    for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      boolean confirmed = attempt > 1;
      Consistency consistency = confirmed ? Consistency.LINEARIZABLE : Consistency.LOCAL;
      Optional<Result<T>> result =
          switch (client.login().counters().home(client, key, consistency)) {
            // This node may not have applied an operator's opt-in yet.
            case Result.Failure<CounterHome>(Problem problem) ->
                !confirmed && problem.code() == Problem.Code.PRECONDITION_FAILED
                    ? Optional.empty()
                    : Optional.of(Result.failure(problem));
            case Result.Success<CounterHome>(CounterHome home) -> {
              RedisKey placed = key.at(new NamespaceName(home.name()));
              Problem refusal =
                  placed.name().equals(key.name())
                      ? null
                      : refusal(client.context().caller(), permissions, placed.name());
              if (refusal != null) {
                yield Optional.of(Result.failure(refusal));
              }
              yield home.vacant()
                  ? ifVacant.apply(placed, confirmed)
                  : Optional.of(ifStored.apply(placed));
            }
          };
      if (result.isPresent()) {
        return result.get();
      }
    }
    return Result.failure(
        Problem.unavailable(
            Problem.Code.PRECONDITION_FAILED,
            "namespace %s was changed concurrently; retry".formatted(key.name())));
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
