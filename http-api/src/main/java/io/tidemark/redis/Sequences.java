package io.tidemark.redis;

import io.tidemark.access.Permission;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.BlockingExecutor;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.Namespaces.Change;
import io.tidemark.node.service.Namespaces.Consistency;
import io.tidemark.node.service.Namespaces.Listed;
import io.tidemark.node.service.NodeServices;
import io.tidemark.node.service.ServingNode;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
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
 *       Permission#ISSUE}, reading a key {@link Permission#READ}, and creating one {@link
 *       Permission#MANAGE}.
 * </ol>
 */
final class Sequences {

  /** The cache capacity. A full cache is cleared. */
  private static final int KNOWN_MAX = 100_000;

  private final NodeServices node;
  private final BlockingExecutor executor;

  /** The namespaces known to be plain sequences with a frozen rule. */
  private final Set<NamespaceKey> known = ConcurrentHashMap.newKeySet();

  Sequences(NodeServices node, BlockingExecutor executor) {
    this.node = node;
    this.executor = executor;
  }

  /**
   * Issues from memory.
   *
   * @param text receives the numbers; already begun
   * @return null if the caller must use {@link #issue} instead
   */
  @Nullable Result<IdText> tryIssue(
      RequestContext context, NamespaceName name, int count, IdText text) {
    if (!known.contains(new NamespaceKey(context.tenant(), name))) {
      return null;
    }
    Result<IdText> result = node.tryIssue(request(context, name, count), text);
    return result != null && isMissing(result) ? null : result;
  }

  /**
   * Issues asynchronously, and creates the namespace if it does not exist.
   *
   * @param context the credential's caller and the request id
   */
  CompletionStage<Result<IssuedIds>> issue(
      RequestContext context, Credential credential, NamespaceName name, int count) {
    if (!known.contains(new NamespaceKey(context.tenant(), name))
        || context.caller().pending() != null
        || !node.admission().isInForce(Permission.ISSUE)) {
      return issueOnThread(context, credential, name, count);
    }
    BlockingRunner blocking =
        task -> executor.<Result<IssuedIds>>run(task, Result::failure).toCompletableFuture();
    return node.issue(request(context, name, count), blocking)
        .thenCompose(
            result ->
                isMissing(result)
                    ? issueOnThread(context, credential, name, count)
                    : CompletableFuture.completedStage(result));
  }

  /** Authenticates the credential again, and checks or creates the namespace before issuing. */
  private CompletionStage<Result<IssuedIds>> issueOnThread(
      RequestContext context, Credential credential, NamespaceName name, int count) {
    return executor.run(
        () ->
            authorized(
                credential,
                context.requestId(),
                Set.of(Permission.ISSUE),
                name,
                authorized -> issueBlocking(authorized, name, count)),
        Result::failure);
  }

  /**
   * Returns whether the namespace was deleted after it was cached, which makes the key a new one.
   */
  private static boolean isMissing(Result<?> result) {
    return result instanceof Result.Failure<?>(Problem problem)
        && problem.code() == Problem.Code.NAMESPACE_NOT_FOUND;
  }

  /**
   * Reads a namespace of any kind. An empty result is always confirmed by a linearizable read.
   *
   * @param permissions the caller needs all of them
   */
  CompletionStage<Result<Optional<Listed>>> find(
      Credential credential,
      String requestId,
      Set<Permission> permissions,
      NamespaceName name,
      Consistency consistency) {
    return executor.run(
        () ->
            authorized(
                credential,
                requestId,
                permissions,
                name,
                context -> find(context, name, consistency)),
        Result::failure);
  }

  private Result<Optional<Listed>> find(
      RequestContext context, NamespaceName name, Consistency consistency) {
    return withNamespace(
        context,
        name,
        consistency,
        listed -> Result.of(Optional.of(listed)),
        () ->
            consistency == Consistency.LINEARIZABLE
                ? Result.of(Optional.empty())
                : find(context, name, Consistency.LINEARIZABLE));
  }

  /**
   * The outcome of {@code SET}.
   *
   * @param succeeded whether it created the key or, without {@code NX}, found it at that value
   */
  record SetResult(boolean succeeded, Listed stored) {}

  /** Creates a namespace whose first number follows the given one, unless it exists. */
  CompletionStage<Result<SetResult>> begin(
      Credential credential, String requestId, NamespaceName name, KeyRequest.Create create) {
    return executor.run(
        () ->
            authorized(
                credential,
                requestId,
                Set.of(Permission.ISSUE),
                name,
                context -> begin(context, name, create)),
        Result::failure);
  }

  private Result<SetResult> begin(
      RequestContext context, NamespaceName name, KeyRequest.Create create) {
    Function<Listed, Result<SetResult>> ifPresent =
        listed ->
            Result.of(
                new SetResult(!create.ifAbsent() && PlainRule.isAt(listed, create.last()), listed));
    Function<Function<Listed, Result<SetResult>>, Result<SetResult>> readBack =
        then ->
            withNamespace(context, name, Consistency.LINEARIZABLE, then, () -> deletedNow(name));
    return withNamespace(
        context,
        name,
        Consistency.LINEARIZABLE,
        ifPresent,
        () ->
            switch (createNamespace(context, name, create.last() + 1)) {
              case Result.Success<Change>(Change change) ->
                  readBack.apply(listed -> setResult(change, listed, create));
              case Result.Failure<Change>(Problem problem) ->
                  isConcurrentCreate(problem) ? readBack.apply(ifPresent) : Result.failure(problem);
            });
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
      Change change, Listed created, KeyRequest.Create create) {
    long mark = created.highWaterMark().orElse(0);
    boolean usedSince = !change.namespace().reserved() && created.namespace().reserved();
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
                .formatted(created.namespace().name(), mark)));
  }

  private Result<IssuedIds> issueBlocking(RequestContext context, NamespaceName name, int count) {
    Supplier<Result<IssuedIds>> issue =
        () -> node.issue(request(context, name, count), BlockingRunner.CALLING_THREAD).join();
    Problem unfit = prepare(context, name);
    Result<IssuedIds> result = unfit == null ? issue.get() : Result.failure(unfit);
    if (unfit == null && isMissing(result)) {
      known.remove(new NamespaceKey(context.tenant(), name));
      unfit = prepare(context, name);
      return unfit == null ? issue.get() : Result.failure(unfit);
    }
    return result;
  }

  /** Creates the namespace if needed and checks its rule. Returns the error, or null on success. */
  private @Nullable Problem prepare(RequestContext context, NamespaceName name) {
    if (known.contains(new NamespaceKey(context.tenant(), name))) {
      return null;
    }
    Result<Boolean> checked =
        withNamespace(
            context,
            name,
            Consistency.LOCAL,
            this::checkAndCache,
            () -> {
              if (createNamespace(context, name, SequenceRule.DEFAULT.start())
                      instanceof Result.Failure<Change>(Problem problem)
                  && !isConcurrentCreate(problem)) {
                return Result.failure(problem);
              }
              return withNamespace(
                  context,
                  name,
                  Consistency.LINEARIZABLE,
                  this::checkAndCache,
                  () -> deletedNow(name));
            });
    return checked instanceof Result.Failure<Boolean>(Problem problem) ? problem : null;
  }

  private static <T> Result<T> deletedNow(NamespaceName name) {
    return Result.failure(
        Problem.unavailable(
            Problem.Code.NO_QUORUM, "namespace %s was deleted concurrently".formatted(name)));
  }

  private Result<Boolean> checkAndCache(Listed listed) {
    Problem unfit = PlainRule.unfit(listed.namespace());
    if (unfit != null) {
      return Result.failure(unfit);
    }
    if (listed.namespace().isFrozen()) {
      if (known.size() >= KNOWN_MAX) {
        known.clear();
      }
      known.add(listed.namespace().key());
    }
    return Result.of(true);
  }

  private Result<Change> createNamespace(RequestContext context, NamespaceName name, long start) {
    NamespaceKey key = new NamespaceKey(context.tenant(), name);
    Problem refusal = node.admission().refusal(context.caller(), Permission.MANAGE, name);
    if (refusal != null) {
      return Result.failure(
          Problem.refused(
              refusal.code(),
              "namespace %s does not exist, and %s; an administrator can create it with: %s"
                  .formatted(name, refusal.detail(), SetAdvice.create(key, start))));
    }
    Result<Change> created =
        whenServing(
            serving ->
                serving
                    .namespaces()
                    .put(context, name, PlainRule.startingAt(start), new Precondition.Absent()));
    if (created instanceof Result.Failure<Change>(Problem problem)
        && problem.code() == Problem.Code.RULE_FROZEN) {
      return Result.failure(
          Problem.refused(
              problem.code(),
              "namespace %s was deleted, and can only be recreated with its previous rule; %s"
                  .formatted(name, SetAdvice.recreate(key, start))));
    }
    return created;
  }

  /** Returns whether another client created the namespace concurrently. */
  private static boolean isConcurrentCreate(Problem problem) {
    return problem.code() == Problem.Code.PRECONDITION_FAILED;
  }

  /** Authenticates and authorizes the caller, then runs {@code action}. Blocks. */
  private <T> Result<T> authorized(
      Credential credential,
      String requestId,
      Set<Permission> permissions,
      NamespaceName name,
      Function<RequestContext, Result<T>> action) {
    Admission admission = node.admission();
    for (Permission permission : permissions) {
      Problem stale = admission.confirm(permission);
      if (stale != null) {
        return Result.failure(stale);
      }
    }
    return switch (admission.authenticate(credential)) {
      case Result.Failure<Caller>(Problem problem) -> Result.failure(problem);
      case Result.Success<Caller>(Caller caller) -> {
        for (Permission permission : permissions) {
          Problem refusal = admission.refusal(caller, permission, name);
          if (refusal != null) {
            yield Result.failure(refusal);
          }
        }
        yield action.apply(new RequestContext(caller, requestId));
      }
    };
  }

  /** Reads a namespace and continues with {@code ifPresent} or {@code ifMissing}. Blocks. */
  private <T> Result<T> withNamespace(
      RequestContext context,
      NamespaceName name,
      Consistency consistency,
      Function<Listed, Result<T>> ifPresent,
      Supplier<Result<T>> ifMissing) {
    return switch (whenServing(serving -> serving.namespaces().get(context, name, consistency))) {
      case Result.Success<Listed>(Listed listed) -> ifPresent.apply(listed);
      case Result.Failure<Listed>(Problem problem) ->
          problem.code() == Problem.Code.NAMESPACE_NOT_FOUND
              ? ifMissing.get()
              : Result.failure(problem);
    };
  }

  private <T> Result<T> whenServing(Function<ServingNode, Result<T>> action) {
    return switch (node.serving()) {
      case Result.Success<ServingNode>(ServingNode serving) -> action.apply(serving);
      case Result.Failure<ServingNode>(Problem problem) -> Result.failure(problem);
    };
  }

  private static IssueRequest request(RequestContext context, NamespaceName name, int count) {
    return new IssueRequest(context, new IssueRequest.Source.OfNamespace(name), count);
  }
}
