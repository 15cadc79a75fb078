package io.tidemark.redis.keyspace;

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
import io.tidemark.redis.keyspace.Keyspace.Client;
import io.tidemark.redis.keyspace.Keyspace.Created;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates the namespaces of keys, and revives deleted ones. Thread-safe; the methods block. */
record KeyCreation(Admission admission) {

  /** Creates the namespace of a key whose home is vacant. */
  Result<CounterStatus> createNew(Client client, RedisKey key, NamespaceRule rule) {
    Problem refusal = creationRefusal(client, key, rule);
    return refusal == null
        ? client.login().keyspace().createNew(client, key, rule)
        : Result.failure(refusal);
  }

  /**
   * Creates a key, or revives a deleted one with the start that it had.
   *
   * @param check may refuse the revival by throwing a {@link ProblemException}
   */
  Result<Created> createAtSeed(Client client, RedisKey key, Consumer<DeletedCounter> check) {
    return switch (client.login().keyspace().getDeleted(client, key.name())) {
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
  Result<Created> createNamespace(
      Client client, RedisKey redisKey, long start, boolean isRequested) {
    NamespaceName name = redisKey.name();
    NamespaceKey key = new NamespaceKey(client.context().tenant(), name);
    NamespaceRule rule = PlainRule.startingAt(start, redisKey.description());
    Problem refusal = creationRefusal(client, redisKey, rule);
    if (refusal != null) {
      return Result.failure(refusal);
    }
    Result<Created> created = client.login().keyspace().create(client, name, rule);
    if (created instanceof Result.Failure<Created>(Problem problem)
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
