package io.tidemark.redis.keyspace;

import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The rule that a Redis key requires: a sequence of plain decimal numbers with step 1. Clients do
 * arithmetic on them, for example by treating the result of {@code INCRBY key 10} as the last of
 * ten.
 */
public final class PlainRule {

  /** Like Redis, a key that a command creates is monotonic across the cluster. */
  private static final SequenceMode NEW_KEY_MODE = SequenceMode.MONOTONIC;

  private PlainRule() {}

  /** Returns the rule for a key that a command creates. */
  public static NamespaceRule startingAt(long start) {
    return NamespaceRule.of(SequenceRule.DEFAULT.withMode(NEW_KEY_MODE).withStart(start));
  }

  /** Like {@link #startingAt(long)}, with a description. */
  public static NamespaceRule startingAt(long start, String description) {
    return startingAt(start).withDescription(description);
  }

  /** Returns the rule for a hash that a command creates. */
  public static NamespaceRule ofHash() {
    return NamespaceRule.of(
        SequenceRule.DEFAULT
            .withMode(NEW_KEY_MODE)
            .withNumbering(new Numbering(0, false, SeriesCounter.UNPRINTED)));
  }

  public static boolean isHash(CounterStatus counter) {
    return Boolean.TRUE.equals(counter.unprinted());
  }

  /** Returns why a namespace can't serve as a hash, or null if it can. */
  static @Nullable Problem unfitForHash(CounterStatus counter) {
    if (isHash(counter) && Objects.equals(counter.step(), 1L)) {
      return null;
    }
    return Problem.refused(
        Problem.Code.WRONG_KIND,
        "namespace %s is not a hash, which needs series_counter unprinted and a step of 1; use another key"
            .formatted(counter.name()));
  }

  /** Returns why a namespace can't serve as a key, or null if it can. */
  static @Nullable Problem unfit(CounterStatus counter) {
    Long step = counter.step();
    if (step == null) {
      return unfit(counter, "is of kind " + counter.kind());
    }
    if (isHash(counter)) {
      return Problem.refused(
          Problem.Code.WRONG_KIND,
          "namespace %s is a hash; name one of its fields, with HINCRBY or HGET"
              .formatted(counter.name()));
    }
    if (counter.templated()) {
      return unfit(counter, "has a template");
    }
    if (step != 1) {
      return unfit(counter, "has a step of " + step);
    }
    return hasMode(counter, SequenceMode.GAPLESS) ? unfit(counter, "is gapless") : null;
  }

  private static Problem unfit(CounterStatus counter, String why) {
    return Problem.refused(
        Problem.Code.WRONG_KIND,
        "namespace %s %s, but a key counts 1, 2, 3; get its IDs over HTTP with POST /generate"
            .formatted(counter.name(), why));
  }

  /**
   * Returns the last number issued, or a failure if the mode does not track it. Before the first
   * number, returns the value that {@code SET} created the key with, because clients read it back.
   * Empty if the sequence starts at 0 and has issued nothing.
   */
  public static Result<OptionalLong> last(CounterStatus counter) {
    Problem unfit = unfit(counter);
    if (unfit != null) {
      return Result.failure(unfit);
    }
    if (!hasMode(counter, SequenceMode.MONOTONIC)) {
      return Result.failure(
          Problem.refused(
              Problem.Code.WRONG_KIND,
              ("the last number of %s is unknown: in mode range each node issues from its"
                      + " own range; GET /v1/namespaces/%s over HTTP returns the first unreserved"
                      + " number")
                  .formatted(counter.name(), counter.name())));
    }
    long next = mark(counter);
    return Result.of(next == 0 ? OptionalLong.empty() : OptionalLong.of(next - 1));
  }

  /** Returns whether the next number to be issued is exactly {@code last + 1}. */
  public static boolean isAt(CounterStatus counter, long last) {
    return unfit(counter) == null && mark(counter) == last + 1 && issuesFromMark(counter);
  }

  /**
   * Returns whether the next number is the high-water mark. In mode range a node may hold lower
   * ones.
   */
  static boolean issuesFromMark(CounterStatus counter) {
    return !counter.frozen() || hasMode(counter, SequenceMode.MONOTONIC);
  }

  /** Returns a number below which no up-to-date node issues. */
  static long floor(CounterStatus counter) {
    return issuesFromMark(counter)
        ? mark(counter)
        : Objects.requireNonNullElse(counter.floor(), 0L);
  }

  /** Returns the value from which on none has been issued, or 0 if the namespace is unfit. */
  static long mark(CounterStatus counter) {
    Long next = counter.next();
    return next != null ? next : Objects.requireNonNullElse(counter.highWaterMark(), 0L);
  }

  static NamespaceKey key(CounterStatus counter) {
    return new NamespaceKey(new TenantId(counter.tenant()), new NamespaceName(counter.name()));
  }

  private static boolean hasMode(CounterStatus counter, SequenceMode mode) {
    return ApiNames.of(mode).equals(counter.mode());
  }
}
