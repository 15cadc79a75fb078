package io.tidemark.redis.keyspace;

import io.tidemark.access.Permission;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.node.NodeServices;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.namespace.RedisKeyService.Known;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.keyspace.KeyHomes.Found;
import io.tidemark.redis.keyspace.KeyHomes.Home;
import io.tidemark.redis.keyspace.Keyspace.Client;
import io.tidemark.redis.keyspace.Keyspace.Created;
import io.tidemark.redis.keyspace.Keyspace.Login;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Issues the numbers of keys, and creates those that are missing. Thread-safe.
 *
 * <ol>
 *   <li>Numbers are issued from a namespace only after its rule was checked to be a {@linkplain
 *       PlainRule plain sequence}. Once the rule is frozen, the result of the check is cached.
 *   <li>On a member, neither an ordinary key nor a new one needs a thread.
 * </ol>
 */
public final class KeyIncrements {

  private final KeyAccess access;
  private final NodeServices node;
  private final KeyHomes homes;
  private final KeyCreation creation;

  public KeyIncrements(KeyAccess access) {
    this.access = access;
    this.node = access.node();
    this.homes = access.homes();
    this.creation = new KeyCreation(node.admission());
  }

  /**
   * Issues from memory.
   *
   * @param text receives the numbers; already begun
   * @return null if the caller must use {@link #issue} instead
   */
  public @Nullable Result<IdText> tryIssue(
      RequestContext context, RedisKey key, int count, IdText text) {
    Home home = homes.cached(context.caller(), key);
    if (home == null || !home.ranged()) {
      return null;
    }
    Result<IdText> result = node.tryIssue(request(context, home.name(), count), text);
    return result != null && isMissing(result) ? null : result;
  }

  /**
   * Issues asynchronously, and creates the namespace if it does not exist.
   *
   * @param context the credential's caller and the request id
   * @param costly whether it must take a turn if it needs a thread
   */
  public CompletionStage<Result<IssuedIds>> issue(
      RequestContext context, Login login, RedisKey key, int count, boolean costly) {
    boolean known =
        context.caller().pending() == null && node.admission().isInForce(Permission.ISSUE);
    IssueRequest request = known ? requestFor(context, login, key, count) : null;
    if (request == null) {
      return issueOnThread(context, login, key, count);
    }
    return access
        .issue(request, login, costly)
        .thenCompose(result ->
            isMissing(result)
                    || (request.creation() != null
                        && result.failedWith(Problem.Code.PRECONDITION_FAILED))
                ? issueOnThread(context, login, key, count)
                : CompletableFuture.completedStage(result));
  }

  /** Returns the request if the key's namespace can be told without blocking, or else null. */
  private @Nullable IssueRequest requestFor(
      RequestContext context, Login login, RedisKey key, int count) {
    Caller caller = context.caller();
    Home cached = homes.cached(caller, key);
    if (cached != null) {
      return request(context, cached.name(), count);
    }
    if (!caller.may(Permission.ISSUE, key.name())) {
      return null;
    }
    return switch (login.keyspace().peek(caller.tenant(), key)) {
      case Known.Plain(NamespaceName home, boolean frozen, boolean ranged) -> {
        if (frozen) {
          homes.cache(caller, key, new Home(home, ranged));
        }
        yield request(context, home, count);
      }
      case Known.New(NamespaceName home)
          when home.equals(key.name()) && caller.may(Permission.CREATE, home) -> {
        NamespaceRule rule = PlainRule.startingAt(SequenceRule.DEFAULT.start(), key.description());
        yield IssueRequest.creating(
            context, RedisKeyService.creation(home, rule, key.spelling()), count);
      }
      case Known.New _, Known.Other _, Known.Hash _ -> null;
    };
  }

  /** Authenticates the credential again, and checks or creates the namespace before issuing. */
  private CompletionStage<Result<IssuedIds>> issueOnThread(
      RequestContext context, Login login, RedisKey key, int count) {
    return access.run(
        login,
        context.requestId(),
        KeyAccess.TO_ISSUE,
        key,
        client -> issueBlocking(client.reportingTo(context.progress()), key, count));
  }

  /** Returns whether the namespace was deleted after it was cached, so that it must be revived. */
  private static boolean isMissing(Result<?> result) {
    return result.failedWith(Problem.Code.NAMESPACE_NOT_FOUND);
  }

  private Result<IssuedIds> issueBlocking(Client client, RedisKey key, int count) {
    Caller caller = client.context().caller();
    Function<NamespaceName, Result<IssuedIds>> issue =
        name ->
            node.issue(request(client.context(), name, count), BlockingRunner.CALLING_THREAD)
                .join();
    Home cached = homes.cached(caller, key);
    Result<IssuedIds> result =
        cached == null ? prepareAndIssue(client, key, issue) : issue.apply(cached.name());
    if (!isMissing(result)) {
      return result;
    }
    homes.evict(caller, key);
    return prepareAndIssue(client, key, issue);
  }

  /** Creates the namespace if needed, and checks its rule. */
  private Result<IssuedIds> prepareAndIssue(
      Client client, RedisKey key, Function<NamespaceName, Result<IssuedIds>> issue) {
    client.context().progress().waitFor(Wait.LOOKUP);
    NamespaceRule rule = PlainRule.startingAt(SequenceRule.DEFAULT.start());
    return switch (Result.attempt(
        () -> homes.findOrCreate(client, key, KeyAccess.TO_ISSUE, rule))) {
      case Result.Success<Found>(Found found) ->
          found.created() == null
              ? issueStored(client, key, found.key(), issue)
              : issue.apply(found.key().name());
      case Result.Failure<Found>(Problem problem) -> Result.failure(problem);
    };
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
      homes.cache(
          client.context().caller(),
          key,
          new Home(stored.name(), !PlainRule.issuesFromMark(counter)));
    }
    return issue.apply(stored.name());
  }

  /** Reads the namespace, and revives it if it is deleted. */
  private Result<CounterStatus> prepare(Client client, RedisKey key) {
    NamespaceName name = key.name();
    return client.withNamespace(
        key,
        Consistency.LOCAL,
        Result::of,
        () -> {
          if (creation.createAtSeed(client, key, _ -> {})
                  instanceof Result.Failure<Created>(Problem problem)
              && !KeyCreation.isConcurrentCreate(problem)) {
            return Result.failure(problem);
          }
          return client.withNamespace(
              key, Consistency.LINEARIZABLE, Result::of, () -> KeyCreation.deletedNow(name));
        });
  }

  private static IssueRequest request(RequestContext context, NamespaceName name, int count) {
    return new IssueRequest(context, new IssueRequest.Source.OfNamespace(name), count);
  }
}
