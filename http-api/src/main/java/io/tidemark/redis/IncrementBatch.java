package io.tidemark.redis;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.keyspace.RedisKey;
import org.jspecify.annotations.Nullable;

/**
 * A pending request for numbers of one key: either a batch of {@code INCR} commands or one {@code
 * INCRBY}.
 *
 * <ol>
 *   <li>Each {@code INCR} gets its own number or its own error.
 *   <li>{@code INCRBY key n} returns the last of n consecutive numbers, because the client assumes
 *       that it owns the preceding ones. If the issued numbers have a gap, they are discarded and
 *       new ones are requested.
 * </ol>
 */
final class IncrementBatch {

  /**
   * The maximum number of attempts to get consecutive numbers. Discarded numbers count against the
   * caller's quota. The second attempt uses a range reserved for that many numbers, so it succeeds
   * unless other requests use the range too.
   */
  static final int ATTEMPTS_MAX = 3;

  private final RedisKey key;
  private final int by;
  private int commands;
  private boolean batched = true;
  private int attempts;
  private CommandLog.@Nullable Entry entry;

  /**
   * Creates a request.
   *
   * @param by how many numbers each command takes
   * @param commands the number of commands; 1 unless {@code by} is 1
   */
  IncrementBatch(RedisKey key, int by, int commands) {
    this.key = key;
    this.by = by;
    this.commands = commands;
  }

  NamespaceName name() {
    return key.name();
  }

  RedisKey key() {
    return key;
  }

  /** Adds another command if it is an {@code INCR} of the same key, and returns whether it did. */
  boolean add(RedisKeyRequest request) {
    boolean same =
        by == 1 && request.count() == 1 && key.identity().equals(request.key().identity());
    commands += same ? 1 : 0;
    return same;
  }

  String command() {
    return by == 1 ? "INCR" : "INCRBY";
  }

  /** Returns how many numbers each command takes. */
  int by() {
    return by;
  }

  /** Returns how many numbers to request next. */
  int count() {
    return batched ? by * commands : by;
  }

  /** Returns how many commands still need a response. */
  int commands() {
    return commands;
  }

  /** Returns the log entry, or null if none has been started. */
  CommandLog.@Nullable Entry entry() {
    return entry;
  }

  void setEntry(CommandLog.Entry begun) {
    entry = begun;
  }

  /**
   * Writes the responses for the result of an attempt.
   *
   * @return the error to fail commands with; null if they got their numbers or another attempt is
   *     needed
   */
  @Nullable Problem acceptResult(Result<IdText> result, RespWriter out) {
    return switch (result) {
      case Result.Success<IdText>(IdText text) -> {
        Numbers numbers = new Numbers(text);
        yield by == 1 ? writeEach(numbers, out) : writeLast(numbers, out);
      }
      case Result.Failure<IdText>(Problem problem) -> {
        boolean fewerMaySucceed =
            problem.code() == Problem.Code.SEQUENCE_EXHAUSTED
                || problem.code() == Problem.Code.LIMIT_REACHED;
        if (fewerMaySucceed && batched && commands > 1) {
          batched = false;
          yield null;
        }
        yield problem;
      }
    };
  }

  /** Removes the commands that the last attempt failed, and returns how many. */
  int dropFailed() {
    int refused = batched ? commands : 1;
    commands -= refused;
    return refused;
  }

  private @Nullable Problem writeEach(Numbers numbers, RespWriter out) {
    if (!numbers.arePlain()) {
      return notPlain(name());
    }
    numbers.writeEach(out);
    commands -= batched ? commands : 1;
    return null;
  }

  private @Nullable Problem writeLast(Numbers numbers, RespWriter out) {
    if (!numbers.arePlain()) {
      return notPlain(name());
    }
    if (numbers.areConsecutive()) {
      out.number(numbers.last());
      commands = 0;
      return null;
    }
    attempts++;
    return attempts < ATTEMPTS_MAX ? null : notConsecutive();
  }

  static Problem notConsecutive() {
    return Problem.unavailable(
        Problem.Code.RANGE_EXHAUSTED,
        "other nodes took numbers between those for this command; retry, or request fewer");
  }

  /** Returns the error for a rule that changed between its check and its first ID. */
  static Problem notPlain(NamespaceName name) {
    return Problem.refused(
        Problem.Code.WRONG_KIND,
        "the rule of namespace %s was just changed and no longer yields plain numbers"
            .formatted(name));
  }
}
