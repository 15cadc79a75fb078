package io.tidemark.redis;

import io.tidemark.access.Permission;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.http.api.namespace.DeletedCounter;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.Counters.Client;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates the namespaces of keys, and revives deleted ones. Thread-safe; the methods block. */
record KeyCreation(Admission admission) {

  Result<CounterStatus> createNew(Client client, RedisKey key, long start) {
    return createNew(client, key, PlainRule.startingAt(start, key.description()));
  }

  Result<CounterStatus> createNew(Client client, RedisKey key, NamespaceRule rule) {
    Problem refusal = creationRefusal(client, key, rule);
    return refusal == null
        ? client.login().counters().createNew(client, key, rule)
        : Result.failure(refusal);
  }

  /** Returns the failure of a key's creation, or nothing if the key may exist after all. */
  static <T> Optional<Result<T>> unlessOvertaken(Problem problem, boolean confirmed) {
    boolean forbidden = problem.code() == Problem.Code.NOT_ALLOWED;
    return isConcurrentCreate(problem) || (forbidden && !confirmed)
        ? Optional.empty()
        : Optional.of(Result.failure(problem));
  }

  /**
   * Creates a key, or revives a deleted one with the start that it had.
   *
   * @param check may refuse the revival by throwing a {@link ProblemException}
   */
  Result<Boolean> createAtSeed(Client client, RedisKey key, Consumer<DeletedCounter> check) {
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

  static <T> Result<T> deletedNow(NamespaceName name) {
    return Result.failure(
        Problem.unavailable(
            Problem.Code.PRECONDITION_FAILED,
            "namespace %s was deleted concurrently; retry".formatted(name)));
  }

  /**
   * Creates a key. If that is refused, the error says what to run instead.
   *
   * @param isRequested whether the client gave the start, so that the advice must end with a raise
   */
  Result<Boolean> createNamespace(
      Client client, RedisKey redisKey, long start, boolean isRequested) {
    NamespaceName name = redisKey.name();
    NamespaceKey key = new NamespaceKey(client.context().tenant(), name);
    Problem refusal = creationRefusal(client, redisKey, PlainRule.startingAt(start));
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
              "namespace %s was deleted after it was used, so it can't start anew; %s"
                  .formatted(name, SetAdvice.undelete(key, next))));
    }
    return created;
  }

  /** Returns why the caller may not create a key, or null. A second spelling has two names. */
  private @Nullable Problem creationRefusal(Client client, RedisKey key, NamespaceRule rule) {
    NamespaceKey created = new NamespaceKey(client.context().tenant(), key.name());
    for (NamespaceName name : key.names()) {
      Problem refusal = admission.refusal(client.context().caller(), Permission.CREATE, name);
      if (refusal != null) {
        return Problem.refused(
            refusal.code(),
            "namespace %s does not exist, and %s; an administrator can create it with: %s"
                .formatted(
                    key.name(),
                    refusal.detail(),
                    SetAdvice.create(created, Objects.requireNonNull(rule.sequence()))));
      }
    }
    return null;
  }

  /** Returns whether another client created the namespace concurrently. */
  static boolean isConcurrentCreate(Problem problem) {
    return problem.code() == Problem.Code.PRECONDITION_FAILED;
  }
}
