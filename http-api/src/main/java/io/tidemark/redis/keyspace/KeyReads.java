package io.tidemark.redis.keyspace;

import io.tidemark.access.Permission;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.keyspace.Keyspace.Client;
import io.tidemark.redis.keyspace.Keyspace.Login;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Reads the namespaces behind keys, of any kind. A missing one is always confirmed. Thread-safe.
 */
public record KeyReads(KeyAccess access) {

  private static final Set<Permission> TO_READ = Set.of(Permission.READ);

  /**
   * Reads one key.
   *
   * @param permissions the caller needs all of them
   */
  public CompletionStage<Result<Optional<CounterStatus>>> find(
      Login login,
      String requestId,
      Set<Permission> permissions,
      RedisKey key,
      Consistency consistency) {
    return access.run(
        login, requestId, permissions, key, client -> find(client, permissions, key, consistency));
  }

  /** Reads several keys with one linearizable read, and returns the result for each. */
  public CompletionStage<List<Result<Optional<CounterStatus>>>> findAll(
      Login login, String requestId, List<RedisKey> keys) {
    return access
        .run(login, requestId, TO_READ, client -> Result.of(readEach(client, keys)))
        .thenApply(all ->
            switch (all) {
              case Result.Success<List<Result<Optional<CounterStatus>>>>(var each) -> each;
              case Result.Failure<?>(Problem problem) ->
                  Collections.nCopies(keys.size(), Result.failure(problem));
            });
  }

  /** Once the cluster was unavailable for one key, the others don't each wait for it again. */
  private List<Result<Optional<CounterStatus>>> readEach(Client client, List<RedisKey> keys) {
    AtomicReference<@Nullable Problem> unavailable = new AtomicReference<>();
    return client
        .login()
        .keyspace()
        .readEach(
            client,
            keys,
            (reader, key) -> {
              Problem earlier = unavailable.get();
              if (earlier != null) {
                return Result.failure(earlier);
              }
              var result =
                  access.authorized(
                      reader,
                      TO_READ,
                      key,
                      _ -> find(reader, TO_READ, key, Consistency.LINEARIZABLE));
              if (result instanceof Result.Failure<?>(Problem problem) && problem.retryable()) {
                unavailable.set(problem);
              }
              return result;
            });
  }

  private Result<Optional<CounterStatus>> find(
      Client client, Set<Permission> permissions, RedisKey key, Consistency consistency) {
    return Result.attempt(() ->
        access
            .homes()
            .find(client, key, permissions)
            .flatMap(stored -> findStored(client, stored, consistency).orThrow()));
  }

  private static Result<Optional<CounterStatus>> findStored(
      Client client, RedisKey key, Consistency consistency) {
    return client.withNamespace(
        key,
        consistency,
        counter -> Result.of(Optional.of(counter)),
        () ->
            consistency == Consistency.LINEARIZABLE
                ? Result.of(Optional.empty())
                : findStored(client, key, Consistency.LINEARIZABLE));
  }
}
