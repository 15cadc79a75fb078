package io.tidemark.redis.keyspace;

import io.tidemark.access.Permission;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.capacity.WaitingRequests.Claim;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.redis.keyspace.KeyHomes.Found;
import io.tidemark.redis.keyspace.Keyspace.Client;
import io.tidemark.redis.keyspace.Keyspace.Login;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Finds or creates the namespace behind a hash, and takes its numbers. Thread-safe. */
public record HashAccess(KeyAccess access) {

  /**
   * Runs an action on a hash, on a thread and for a caller who has the permission.
   *
   * @param ifMissing the result if there is no such hash; null to create it
   */
  public <T> CompletionStage<Result<T>> run(
      Login login,
      String requestId,
      Permission permission,
      RedisKey key,
      @Nullable T ifMissing,
      BiFunction<Client, NamespaceName, T> action) {
    Set<Permission> needed = Set.of(permission);
    BiFunction<Client, NamespaceName, T> paced =
        (client, hash) -> action.apply(running(client), hash);
    return access.run(
        login,
        requestId,
        needed,
        key,
        client -> {
          if (ifMissing != null) {
            return access
                .homes()
                .find(client, key, needed)
                .map(stored -> onStored(client, stored, Consistency.LOCAL, ifMissing, paced))
                .orElse(Result.of(ifMissing));
          }
          Found found = access.homes().findOrCreate(client, key, needed, PlainRule.ofHash());
          return found.created() == null
              ? onStored(client, found.key(), Consistency.LOCAL, null, paced)
              : Result.of(paced.apply(client, found.key().name()));
        });
  }

  /** Lets a scan or a large read take a turn, as it does over HTTP. */
  private Client running(Client client) {
    RequestContext context = client.context();
    RunningRequest running =
        access.waiting().begin(Claim.blocking(context.caller()), client.login().requester());
    return new Client(context.in(running), client.login());
  }

  private static <T> Result<T> onStored(
      Client client,
      RedisKey key,
      Consistency consistency,
      @Nullable T ifMissing,
      BiFunction<Client, NamespaceName, T> action) {
    return client.withNamespace(
        key,
        consistency,
        counter -> {
          Problem unfit = PlainRule.unfitForHash(counter);
          return unfit == null
              ? Result.of(action.apply(client, key.name()))
              : Result.failure(unfit);
        },
        () -> {
          if (consistency == Consistency.LOCAL) {
            return onStored(client, key, Consistency.LINEARIZABLE, ifMissing, action);
          }
          return ifMissing == null ? Result.failure(deleted(client, key)) : Result.of(ifMissing);
        });
  }

  private static Problem deleted(Client client, RedisKey key) {
    NamespaceKey namespace = new NamespaceKey(client.context().tenant(), key.name());
    return Problem.refused(
        Problem.Code.NAMESPACE_NOT_FOUND,
        "namespace %s was deleted; %s"
            .formatted(key.name(), SetAdvice.undelete(namespace, SequenceRule.DEFAULT.start())));
  }

  /** Returns a hash's namespace if its numbers can be taken without a thread, or else null. */
  public @Nullable NamespaceName known(Caller caller, Login login, RedisKey key) {
    return caller.pending() == null
            && access.node().admission().isInForce(Permission.ISSUE)
            && caller.may(Permission.ISSUE, key.name())
            && login.keyspace().peek(caller.tenant(), key)
                instanceof RedisKeyService.Known.Hash(NamespaceName home)
        ? home
        : null;
  }

  /**
   * Takes this many numbers of each field, and creates what is missing.
   *
   * @param home from {@link #known}
   */
  public CompletionStage<Result<List<String>>> take(
      RequestContext context,
      Login login,
      RedisKey key,
      @Nullable NamespaceName home,
      List<String> fields,
      int countEach) {
    // Otherwise the thread that delivers the log's replies would format thousands of numbers.
    if (home == null || countEach > SeriesCommand.SERIES_MAX) {
      return run(
          login,
          context.requestId(),
          Permission.ISSUE,
          key,
          null,
          (client, hash) ->
              login
                  .keyspace()
                  .hashes()
                  .take(client.reportingTo(context.progress()), hash, fields, countEach));
    }
    return access
        .issue(IssueRequest.ofSeries(context, home, fields, countEach), login, /* costly= */ false)
        .thenApply(result ->
            switch (result) {
              case Result.Success<IssuedIds>(IssuedIds ids) -> Result.of(ids.ids());
              case Result.Failure<IssuedIds>(Problem problem) -> Result.failure(problem);
            });
  }

  /** Returns a field's last number, and creates a missing field. Blocks. */
  public long incrementByZero(Client client, NamespaceName hash, String field) {
    Hashes hashes = client.login().keyspace().hashes();
    Long last = hashes.read(client, hash, List.of(field)).series().getFirst().last();
    if (last == null) {
      access.node().admission().require(client.context().caller(), Permission.CREATE, hash);
      hashes.seed(client, hash, List.of(new SeriesCommand.Last(field, 0)), true);
      last = hashes.read(client, hash, List.of(field)).series().getFirst().last();
    }
    if (last == null) {
      throw ProblemException.unavailable(
          Problem.Code.PRECONDITION_FAILED, "the field was deleted concurrently; retry");
    }
    return last;
  }
}
