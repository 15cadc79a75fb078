package io.tidemark.redis.keyspace;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.http.api.namespace.DeletedCounter;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.keyspace.KeyHomes.Found;
import io.tidemark.redis.keyspace.Keyspace.Client;
import io.tidemark.redis.keyspace.Keyspace.Created;
import io.tidemark.redis.keyspace.Keyspace.Login;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Runs {@code SET}: creates or raises a key, so that its next number follows a value. Thread-safe.
 */
public final class KeySets {

  private final KeyAccess access;
  private final Admission admission;
  private final KeyCreation creation;

  /**
   * The outcome of {@code SET}.
   *
   * @param succeeded whether it created the key or, without {@code NX}, raised it or found it at
   *     that value
   */
  public record SetResult(boolean succeeded, CounterStatus stored) {}

  public KeySets(KeyAccess access) {
    this.access = access;
    this.admission = access.node().admission();
    this.creation = new KeyCreation(admission);
  }

  public CompletionStage<Result<SetResult>> set(
      Login login, String requestId, RedisKey key, SetRequest request) {
    return access.run(
        login, requestId, KeyAccess.TO_ISSUE, key, client -> set(client, key, request));
  }

  private Result<SetResult> set(Client client, RedisKey key, SetRequest request) {
    Found found =
        access
            .homes()
            .findOrCreate(
                client, key, KeyAccess.TO_ISSUE, PlainRule.startingAt(request.last() + 1));
    CounterStatus created = found.created();
    if (created == null) {
      return setStored(client, found.key(), request);
    }
    return needsRaise(created, request)
        ? new CounterRaise(admission, client, found.key().name(), request.last()).from(created)
        : setResult(false, created, request);
  }

  private Result<SetResult> setStored(Client client, RedisKey key, SetRequest request) {
    NamespaceName name = key.name();
    CounterRaise raise = new CounterRaise(admission, client, name, request.last());
    Optional<SetResult> raised = request.ifAbsent() ? Optional.empty() : raise.ifBelow();
    if (raised.isPresent()) {
      return Result.of(raised.get());
    }
    Function<CounterStatus, Result<SetResult>> ifPresent =
        counter ->
            request.ifAbsent() ? Result.of(new SetResult(false, counter)) : raise.from(counter);
    Function<Function<CounterStatus, Result<SetResult>>, Result<SetResult>> readBack =
        then ->
            client.withNamespace(
                key, Consistency.LINEARIZABLE, then, () -> KeyCreation.deletedNow(name));
    return client.withNamespace(
        key,
        Consistency.LINEARIZABLE,
        ifPresent,
        () -> {
          OptionalLong seed =
              request.ifAbsent() ? seedAbove(client, name, request.last()) : OptionalLong.empty();
          Result<Created> created =
              seed.isPresent()
                  ? creation.createNamespace(client, key, seed.getAsLong(), false)
                  : createOrRevive(client, key, request, raise);
          return switch (created) {
            case Result.Success<Created> _ when seed.isPresent() -> readBack.apply(ifPresent);
            case Result.Success<Created>(Created(boolean frozen)) ->
                readBack.apply(counter ->
                    needsRaise(counter, request)
                        ? raise.from(counter)
                        : setResult(frozen, counter, request));
            case Result.Failure<Created>(Problem problem) ->
                KeyCreation.isConcurrentCreate(problem)
                    ? readBack.apply(ifPresent)
                    : Result.failure(problem);
          };
        });
  }

  /**
   * Returns the start of a deleted key that was seeded above a value. {@code NX} revives such a key
   * as it was, and then finds that it exists.
   */
  private static OptionalLong seedAbove(Client client, NamespaceName name, long last) {
    Result<DeletedCounter> deleted = client.login().keyspace().getDeleted(client, name);
    if (deleted.failedWith(Problem.Code.NAMESPACE_NOT_FOUND)) {
      return OptionalLong.empty();
    }
    long start = deleted.orThrow().start();
    return start > last + 1 ? OptionalLong.of(start) : OptionalLong.empty();
  }

  /** Returns whether a revived key is below the value, or another {@code SET} raised it there. */
  private static boolean needsRaise(CounterStatus counter, SetRequest request) {
    return !request.ifAbsent()
        && (PlainRule.mark(counter) <= request.last()
            || (PlainRule.isAt(counter, request.last())
                && Boolean.TRUE.equals(counter.raisedBySet())));
  }

  /**
   * A deleted key that was used keeps its start, so {@code SET} recreates it as {@code INCR} would,
   * and then raises it. With {@code NX}, a retry between those steps would find the key and lose
   * the value.
   */
  private Result<Created> createOrRevive(
      Client client, RedisKey key, SetRequest request, CounterRaise raise) {
    Result<Created> created = creation.createNamespace(client, key, request.last() + 1, true);
    if (request.ifAbsent() || !created.failedWith(Problem.Code.RULE_FROZEN)) {
      return created;
    }
    Result<Created> revived =
        creation.createAtSeed(
            client,
            key,
            deleted -> {
              if (deleted.highWaterMark() <= request.last()) {
                raise.requireRoom();
              }
            });
    return revived.failedWith(Problem.Code.RULE_FROZEN) ? created : revived;
  }

  /**
   * A key that was deleted, or is in a restored cluster, may continue higher than requested. That
   * is an error, except for a dated key: in a restored cluster it would fail every day. A new key
   * that another client has already incremented is no error either.
   *
   * <p>A client may take the value of a successful {@code SET key 1} as its own number. So a dated
   * key that continues higher is reported as created only for the value 0.
   */
  private static Result<SetResult> setResult(
      boolean createdFrozen, CounterStatus created, SetRequest request) {
    long mark = PlainRule.mark(created);
    boolean usedSince = !createdFrozen && created.frozen();
    boolean higher = mark > request.last();
    if (PlainRule.isAt(created, request.last())
        || (higher && (usedSince || (request.expiring() && request.last() == 0)))) {
      return Result.of(new SetResult(true, created));
    }
    if (higher && request.expiring() && request.ifAbsent()) {
      return Result.of(new SetResult(false, created));
    }
    return Result.failure(
        Problem.refused(
            Problem.Code.PRECONDITION_FAILED,
            ("namespace %s exists now, but continues at %d: lower numbers may already have"
                    + " been issued")
                .formatted(created.name(), mark)));
  }
}
