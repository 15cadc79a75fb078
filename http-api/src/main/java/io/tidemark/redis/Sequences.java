package io.tidemark.redis;

import io.netty.util.concurrent.EventExecutor;
import io.tidemark.access.Permission;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.http.api.namespace.DeletedCounter;
import io.tidemark.http.capacity.BatchTurns;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.capacity.WaitingRequests.Claim;
import io.tidemark.node.NodeServices;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.redis.Counters.Client;
import io.tidemark.redis.Counters.Login;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks up, creates and issues from the sequences behind Redis keys. Thread-safe.
 *
 * <ol>
 *   <li>IDs are issued from a namespace only after its rule was checked to be a {@linkplain
 *       PlainRule plain sequence}. Once the rule is frozen, the result of the check is cached.
 *   <li>Access is checked by the same {@link Admission} as over HTTP: issuing requires {@link
 *       Permission#ISSUE}, reading a key {@link Permission#READ}, creating one {@link
 *       Permission#CREATE}, and raising or reviving one {@link Permission#MANAGE}.
 * </ol>
 */
final class Sequences {

  private static final Set<Permission> TO_ISSUE = Set.of(Permission.ISSUE);

  private final NodeServices node;
  private final WaitingRequests waiting;
  private final KeyHomes homes;

  Sequences(NodeServices node, WaitingRequests waiting) {
    this.node = node;
    this.waiting = waiting;
    this.homes = new KeyHomes(node);
  }

  /**
   * Issues from memory.
   *
   * @param text receives the numbers; already begun
   * @return null if the caller must use {@link #issue} instead
   */
  @Nullable Result<IdText> tryIssue(RequestContext context, RedisKey key, int count, IdText text) {
    NamespaceName name = homes.cached(context.caller(), key);
    if (name == null) {
      return null;
    }
    Result<IdText> result = node.tryIssue(request(context, name, count), text);
    return result != null && isMissing(result) ? null : result;
  }

  /**
   * Issues asynchronously, and creates the namespace if it does not exist.
   *
   * @param context the credential's caller and the request id
   * @param costly whether it must take a turn if it needs a thread
   */
  CompletionStage<Result<IssuedIds>> issue(
      RequestContext context, Login login, RedisKey key, int count, boolean costly) {
    NamespaceName name = homes.cached(context.caller(), key);
    if (name == null
        || context.caller().pending() != null
        || !node.admission().isInForce(Permission.ISSUE)) {
      return issueOnThread(context, login, key, count);
    }
    Claim claim = Claim.blocking(context.caller());
    RunningRequest running = waiting.begin(claim, login.requester());
    BlockingRunner blocking =
        task ->
            waiting
                .<Result<IssuedIds>>run(
                    claim,
                    running,
                    costly ? () -> running.issueInTurn(context.tenant(), task) : task,
                    Result::failure)
                .toCompletableFuture();
    return node.issue(request(context, name, count), blocking)
        .thenCompose(result ->
            isMissing(result)
                ? issueOnThread(context, login, key, count)
                : CompletableFuture.completedStage(result));
  }

  /** Returns the turns of the large increments on an event loop. */
  BatchTurns turns(EventExecutor loop) {
    return waiting.batchTurns(loop);
  }

  /** Returns the spare places for commands, which wait either on a thread or for a reservation. */
  int sparePlaces() {
    return Math.min(
        waiting.sparePlaces(WaitingRequests.Kind.BLOCKING), node.load().ids().shares().spare());
  }

  private Claim claim(Login login) {
    Caller known = node.admission().authenticateCached(login.credential());
    return Claim.blocking(known == null ? Caller.pending(login.credential()) : known);
  }

  /** Authenticates the credential again, and checks or creates the namespace before issuing. */
  private CompletionStage<Result<IssuedIds>> issueOnThread(
      RequestContext context, Login login, RedisKey key, int count) {
    NamespaceName name = key.name();
    return waiting.run(
        claim(login),
        login.requester(),
        () ->
            authorized(
                login,
                context.requestId(),
                TO_ISSUE,
                name,
                client -> issueBlocking(client, key, count)),
        Result::failure);
  }

  /** Returns whether the namespace was deleted after it was cached, so that it must be revived. */
  private static boolean isMissing(Result<?> result) {
    return failedWith(result, Problem.Code.NAMESPACE_NOT_FOUND);
  }

  private static boolean failedWith(Result<?> result, Problem.Code code) {
    return result instanceof Result.Failure<?>(Problem problem) && problem.code() == code;
  }

  /**
   * Reads a namespace of any kind. An empty result is always confirmed by a linearizable read.
   *
   * @param permissions the caller needs all of them
   */
  CompletionStage<Result<Optional<CounterStatus>>> find(
      Login login,
      String requestId,
      Set<Permission> permissions,
      RedisKey key,
      Consistency consistency) {
    return waiting.run(
        claim(login),
        login.requester(),
        () ->
            authorized(
                login,
                requestId,
                permissions,
                key.name(),
                client ->
                    homes.atHome(
                        client,
                        key,
                        permissions,
                        stored -> find(client, stored, consistency),
                        (_, confirmed) -> confirmed ? Result.of(Optional.empty()) : null)),
        Result::failure);
  }

  private Result<Optional<CounterStatus>> find(
      Client client, RedisKey key, Consistency consistency) {
    return withNamespace(
        client,
        key,
        consistency,
        counter -> Result.of(Optional.of(counter)),
        () ->
            consistency == Consistency.LINEARIZABLE
                ? Result.of(Optional.empty())
                : find(client, key, Consistency.LINEARIZABLE));
  }

  /**
   * The outcome of {@code SET}.
   *
   * @param succeeded whether it created the key or, without {@code NX}, raised it or found it at
   *     that value
   */
  record SetResult(boolean succeeded, CounterStatus stored) {}

  /** Creates or raises a namespace, so that its next number follows the given one. */
  CompletionStage<Result<SetResult>> begin(
      Login login, String requestId, RedisKey key, RedisKeyRequest.Create create) {
    NamespaceName name = key.name();
    return waiting.run(
        claim(login),
        login.requester(),
        () ->
            authorized(
                login,
                requestId,
                TO_ISSUE,
                name,
                client ->
                    Result.attempt(() ->
                        homes
                            .atHome(
                                client,
                                key,
                                TO_ISSUE,
                                stored -> begin(client, stored, create),
                                (vacant, confirmed) -> beginNew(client, vacant, create, confirmed))
                            .orThrow())),
        Result::failure);
  }

  private @Nullable Result<SetResult> beginNew(
      Client client, RedisKey key, RedisKeyRequest.Create create, boolean confirmed) {
    return switch (createNew(client, key, create.last() + 1)) {
      case Result.Success<CounterStatus>(CounterStatus counter) ->
          needsRaise(counter, create)
              ? new CounterRaise(node.admission(), client, key.name(), create.last()).from(counter)
              : setResult(false, counter, create);
      case Result.Failure<CounterStatus>(Problem problem) -> unlessOvertaken(problem, confirmed);
    };
  }

  private Result<CounterStatus> createNew(Client client, RedisKey key, long start) {
    Problem refusal = creationRefusal(client, key, start);
    return refusal == null
        ? client.login().counters().createNew(client, key, start)
        : Result.failure(refusal);
  }

  /** Returns the failure of a key's creation, or null if the key may exist after all. */
  private static <T> @Nullable Result<T> unlessOvertaken(Problem problem, boolean confirmed) {
    boolean forbidden = problem.code() == Problem.Code.NOT_ALLOWED;
    return isConcurrentCreate(problem) || (forbidden && !confirmed)
        ? null
        : Result.failure(problem);
  }

  private Result<SetResult> begin(Client client, RedisKey key, RedisKeyRequest.Create create) {
    NamespaceName name = key.name();
    CounterRaise raise = new CounterRaise(node.admission(), client, name, create.last());
    Function<CounterStatus, Result<SetResult>> ifPresent =
        counter ->
            create.ifAbsent() ? Result.of(new SetResult(false, counter)) : raise.from(counter);
    Function<Function<CounterStatus, Result<SetResult>>, Result<SetResult>> readBack =
        then -> withNamespace(client, key, Consistency.LINEARIZABLE, then, () -> deletedNow(name));
    return withNamespace(
        client,
        key,
        Consistency.LINEARIZABLE,
        ifPresent,
        () -> {
          OptionalLong seed =
              create.ifAbsent() ? seedAbove(client, name, create.last()) : OptionalLong.empty();
          Result<Boolean> created =
              seed.isPresent()
                  ? createNamespace(client, key, seed.getAsLong(), false)
                  : createOrRevive(client, key, create, raise);
          return switch (created) {
            case Result.Success<Boolean> _ when seed.isPresent() -> readBack.apply(ifPresent);
            case Result.Success<Boolean>(Boolean frozen) ->
                readBack.apply(counter ->
                    needsRaise(counter, create)
                        ? raise.from(counter)
                        : setResult(frozen, counter, create));
            case Result.Failure<Boolean>(Problem problem) ->
                isConcurrentCreate(problem) ? readBack.apply(ifPresent) : Result.failure(problem);
          };
        });
  }

  /**
   * Returns the start of a deleted key that was seeded above a value. {@code NX} revives such a key
   * as it was, and then finds that it exists.
   */
  private static OptionalLong seedAbove(Client client, NamespaceName name, long last) {
    Result<DeletedCounter> deleted = client.login().counters().getDeleted(client, name);
    if (failedWith(deleted, Problem.Code.NAMESPACE_NOT_FOUND)) {
      return OptionalLong.empty();
    }
    long start = deleted.orThrow().start();
    return start > last + 1 ? OptionalLong.of(start) : OptionalLong.empty();
  }

  /** Returns whether a revived key is below the value, or another {@code SET} raised it there. */
  private static boolean needsRaise(CounterStatus counter, RedisKeyRequest.Create create) {
    return !create.ifAbsent()
        && (PlainRule.mark(counter) <= create.last()
            || (PlainRule.isAt(counter, create.last())
                && Boolean.TRUE.equals(counter.raisedBySet())));
  }

  /**
   * A deleted key that was used keeps its start, so {@code SET} recreates it as {@code INCR} would,
   * and then raises it. With {@code NX}, a retry between those steps would find the key and lose
   * the value.
   */
  private Result<Boolean> createOrRevive(
      Client client, RedisKey key, RedisKeyRequest.Create create, CounterRaise raise) {
    Result<Boolean> created = createNamespace(client, key, create.last() + 1, true);
    if (create.ifAbsent() || !failedWith(created, Problem.Code.RULE_FROZEN)) {
      return created;
    }
    Result<Boolean> revived =
        createAtSeed(
            client,
            key,
            deleted -> {
              if (deleted.highWaterMark() <= create.last()) {
                raise.requireRoom();
              }
            });
    return failedWith(revived, Problem.Code.RULE_FROZEN) ? created : revived;
  }

  /**
   * Creates a key, or revives a deleted one with the start that it had.
   *
   * @param check may refuse the revival by throwing a {@link ProblemException}
   */
  private Result<Boolean> createAtSeed(
      Client client, RedisKey key, Consumer<DeletedCounter> check) {
    return switch (client.login().counters().getDeleted(client, key.name())) {
      case Result.Success<DeletedCounter>(DeletedCounter deleted) ->
          Result.attempt(() -> {
            check.accept(deleted);
            return createNamespace(client, key, deleted.start(), false).orThrow();
          });
      case Result.Failure<DeletedCounter>(Problem problem) ->
          problem.code() == Problem.Code.NAMESPACE_NOT_FOUND
              ? createNamespace(client, key, SequenceRule.DEFAULT.start(), false)
              : Result.failure(problem);
    };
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
      boolean createdFrozen, CounterStatus created, RedisKeyRequest.Create create) {
    long mark = PlainRule.mark(created);
    boolean usedSince = !createdFrozen && created.frozen();
    boolean higher = mark > create.last();
    if (PlainRule.isAt(created, create.last())
        || (higher && (usedSince || (create.expiring() && create.last() == 0)))) {
      return Result.of(new SetResult(true, created));
    }
    if (higher && create.expiring() && create.ifAbsent()) {
      return Result.of(new SetResult(false, created));
    }
    return Result.failure(
        Problem.refused(
            Problem.Code.PRECONDITION_FAILED,
            ("namespace %s exists now, but continues at %d: lower numbers may already have"
                    + " been issued")
                .formatted(created.name(), mark)));
  }

  private Result<IssuedIds> issueBlocking(Client client, RedisKey key, int count) {
    Caller caller = client.context().caller();
    Function<NamespaceName, Result<IssuedIds>> issue =
        name ->
            node.issue(request(client.context(), name, count), BlockingRunner.CALLING_THREAD)
                .join();
    NamespaceName cached = homes.cached(caller, key);
    Result<IssuedIds> result =
        cached == null ? prepareAndIssue(client, key, issue) : issue.apply(cached);
    if (!isMissing(result)) {
      return result;
    }
    homes.evict(caller, key);
    return prepareAndIssue(client, key, issue);
  }

  /** Creates the namespace if needed, and checks its rule. */
  private Result<IssuedIds> prepareAndIssue(
      Client client, RedisKey key, Function<NamespaceName, Result<IssuedIds>> issue) {
    return homes.atHome(
        client,
        key,
        TO_ISSUE,
        stored -> issueStored(client, key, stored, issue),
        (vacant, confirmed) ->
            switch (createNew(client, vacant, SequenceRule.DEFAULT.start())) {
              case Result.Success<CounterStatus> _ -> issue.apply(vacant.name());
              case Result.Failure<CounterStatus>(Problem problem) ->
                  unlessOvertaken(problem, confirmed);
            });
  }

  private Result<IssuedIds> issueStored(
      Client client,
      RedisKey key,
      RedisKey stored,
      Function<NamespaceName, Result<IssuedIds>> issue) {
    Result<CounterStatus> prepared = prepare(client, stored);
    if (prepared instanceof Result.Failure<CounterStatus>(Problem problem)) {
      return Result.failure(problem);
    }
    CounterStatus counter = prepared.orThrow();
    Problem unfit = PlainRule.unfit(counter);
    if (unfit != null) {
      return Result.failure(unfit);
    }
    if (counter.frozen()) {
      homes.cache(client.context().caller(), key, stored.name());
    }
    return issue.apply(stored.name());
  }

  /** Reads the namespace, and revives it if it is deleted. */
  private Result<CounterStatus> prepare(Client client, RedisKey key) {
    NamespaceName name = key.name();
    return withNamespace(
        client,
        key,
        Consistency.LOCAL,
        Result::of,
        () -> {
          if (createAtSeed(client, key, _ -> {}) instanceof Result.Failure<Boolean>(Problem problem)
              && !isConcurrentCreate(problem)) {
            return Result.failure(problem);
          }
          return withNamespace(
              client, key, Consistency.LINEARIZABLE, Result::of, () -> deletedNow(name));
        });
  }

  private static <T> Result<T> deletedNow(NamespaceName name) {
    return Result.failure(
        Problem.unavailable(
            Problem.Code.NO_QUORUM, "namespace %s was deleted concurrently".formatted(name)));
  }

  /**
   * Creates a key. If that is refused, the error says what to run instead.
   *
   * @param isRequested whether the client gave the start, so that the advice must end with a raise
   */
  private Result<Boolean> createNamespace(
      Client client, RedisKey redisKey, long start, boolean isRequested) {
    NamespaceName name = redisKey.name();
    NamespaceKey key = new NamespaceKey(client.context().tenant(), name);
    Problem refusal = creationRefusal(client, redisKey, start);
    if (refusal != null) {
      return Result.failure(refusal);
    }
    Result<Boolean> created = client.login().counters().create(client, redisKey, start);
    if (created instanceof Result.Failure<Boolean>(Problem problem)
        && problem.code() == Problem.Code.RULE_FROZEN) {
      long next = isRequested ? start : SequenceRule.DEFAULT.start();
      return Result.failure(
          Problem.refused(
              problem.code(),
              "namespace %s was deleted, and can only be recreated with its previous rule; %s"
                  .formatted(name, SetAdvice.recreate(key, next))));
    }
    return created;
  }

  /** Returns why the caller may not create a key, or null. A second spelling has two names. */
  private @Nullable Problem creationRefusal(Client client, RedisKey key, long start) {
    NamespaceKey created = new NamespaceKey(client.context().tenant(), key.name());
    for (NamespaceName name : key.names()) {
      Problem refusal =
          node.admission().refusal(client.context().caller(), Permission.CREATE, name);
      if (refusal != null) {
        return Problem.refused(
            refusal.code(),
            "namespace %s does not exist, and %s; an administrator can create it with: %s"
                .formatted(key.name(), refusal.detail(), SetAdvice.create(created, start)));
      }
    }
    return null;
  }

  /** Returns whether another client created the namespace concurrently. */
  private static boolean isConcurrentCreate(Problem problem) {
    return problem.code() == Problem.Code.PRECONDITION_FAILED;
  }

  /** Authenticates and authorizes the caller, then runs {@code action}. Blocks. */
  private <T> Result<T> authorized(
      Login login,
      String requestId,
      Set<Permission> permissions,
      NamespaceName name,
      Function<Client, Result<T>> action) {
    Admission admission = node.admission();
    for (Permission permission : permissions) {
      Problem stale = admission.confirm(permission);
      if (stale != null) {
        return Result.failure(stale);
      }
    }
    return switch (admission.authenticate(login.credential())) {
      case Result.Failure<Caller>(Problem problem) -> Result.failure(problem);
      case Result.Success<Caller>(Caller caller) -> {
        Problem refusal = homes.refusal(caller, permissions, name);
        if (refusal != null) {
          yield Result.failure(refusal);
        }
        yield action.apply(new Client(new RequestContext(caller, requestId), login));
      }
    };
  }

  /** Reads a namespace and continues with {@code ifPresent} or {@code ifMissing}. Blocks. */
  private <T> Result<T> withNamespace(
      Client client,
      RedisKey key,
      Consistency consistency,
      Function<CounterStatus, Result<T>> ifPresent,
      Supplier<Result<T>> ifMissing) {
    return switch (homes.read(client, key, consistency)) {
      case Result.Success<CounterStatus>(CounterStatus counter) -> ifPresent.apply(counter);
      case Result.Failure<CounterStatus>(Problem problem) ->
          problem.code() == Problem.Code.NAMESPACE_NOT_FOUND
              ? ifMissing.get()
              : Result.failure(problem);
    };
  }

  private static IssueRequest request(RequestContext context, NamespaceName name, int count) {
    return new IssueRequest(context, new IssueRequest.Source.OfNamespace(name), count);
  }
}
