package io.tidemark.redis.keyspace;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.keyspace.KeySets.SetResult;
import io.tidemark.redis.keyspace.Keyspace.Client;
import java.util.List;
import java.util.Optional;

/**
 * Runs {@code SET key last} on a key that exists. Blocks.
 *
 * <ol>
 *   <li>After it has succeeded, no node issues {@code last} or less.
 *   <li>Of the commands that raise a key to the same value, only one succeeds, because a client
 *       that increments with {@code GET} and {@code SET} takes the value as its own number.
 * </ol>
 */
public record CounterRaise(Admission admission, Client client, NamespaceName name, long last) {

  /** In mode range, a reservation can move the mark between reading and raising it. */
  private static final int ATTEMPTS_MAX = 5;

  public Result<SetResult> from(CounterStatus counter) {
    return Result.attempt(() -> attempt(counter, 1));
  }

  /**
   * Raises a {@code monotonic} key with one command if this node has it below the value. Returns
   * nothing if that is in doubt or was refused, so that a linearizable read must decide.
   */
  Optional<SetResult> ifBelow() {
    Keyspace keyspace = client.login().keyspace();
    if (!(keyspace.get(client, name, Consistency.LOCAL)
            instanceof Result.Success<CounterStatus>(CounterStatus counter))
        || !counter.frozen()
        || !PlainRule.issuesFromMark(counter)
        || PlainRule.unfit(counter) != null
        || PlainRule.mark(counter) > last
        || !client.context().caller().may(Permission.MANAGE, name)) {
      return Optional.empty();
    }
    return switch (keyspace.raise(client, name, last + 1, false)) {
      case Result.Success<List<String>> _ -> Optional.of(new SetResult(true, counter));
      case Result.Failure<List<String>>(Problem problem)
          when problem.effect() == Problem.Effect.REFUSED
              && problem.code() != Problem.Code.OVERLOADED ->
          Optional.empty();
      case Result.Failure<List<String>>(Problem problem) -> throw new ProblemException(problem);
    };
  }

  /** Refuses the command if there is no room to raise a key that is still deleted. */
  void requireRoom() {
    if (client.login().keyspace().raise(client, name, last + 1, true)
            instanceof Result.Failure<List<String>>(Problem problem)
        && problem.code() != Problem.Code.NAMESPACE_NOT_FOUND
        && problem.code() != Problem.Code.MARK_NOT_RAISED) {
      throw new ProblemException(problem);
    }
  }

  private SetResult attempt(CounterStatus counter, int attempt) {
    long mark = PlainRule.mark(counter);
    if (PlainRule.unfit(counter) != null || PlainRule.floor(counter) > last) {
      // After a failed raise, the value belongs to the client that moved the mark.
      boolean taken = attempt > 1 || Boolean.TRUE.equals(counter.raisedBySet());
      return new SetResult(PlainRule.isAt(counter, last) && !taken, counter);
    }
    // In mode range nodes may hold numbers below the mark. Any raise makes them drop those.
    long next = Math.max(last, mark) + 1;
    requirePermission(counter, next);
    Keyspace keyspace = client.login().keyspace();
    Result<List<String>> raised = keyspace.raise(client, name, next, false);
    if (raised instanceof Result.Failure<List<String>>(Problem problem)
        && problem.code() == Problem.Code.MARK_NOT_RAISED) {
      if (attempt == ATTEMPTS_MAX) {
        throw ProblemException.unavailable(
            problem.code(), "other clients keep moving the mark of %s; retry".formatted(name));
      }
      return attempt(keyspace.get(client, name, Consistency.LINEARIZABLE).orThrow(), attempt + 1);
    }
    List<String> warnings = raised.orThrow();
    if (!warnings.isEmpty()) {
      throw ProblemException.unknown(Problem.Code.NO_QUORUM, String.join("; ", warnings), true);
    }
    return new SetResult(mark <= last, counter);
  }

  private void requirePermission(CounterStatus counter, long next) {
    Problem refusal = admission.refusal(client.context().caller(), Permission.MANAGE, name);
    if (refusal != null) {
      throw ProblemException.refused(
          refusal.code(),
          "SET would raise namespace %s, and %s; an administrator can run: %s"
              .formatted(name, refusal.detail(), SetAdvice.raise(PlainRule.key(counter), next)));
    }
  }
}
