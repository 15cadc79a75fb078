package io.tidemark.redis;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.node.service.Namespaces.Listed;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The rule that a Redis key requires: a sequence of plain decimal numbers with step 1. Clients do
 * arithmetic on them, for example by treating the result of {@code INCRBY key 10} as the last of
 * ten.
 */
final class PlainRule {

  private PlainRule() {}

  /**
   * Returns the rule for a key that a command creates. It is monotonic across the cluster, like
   * Redis.
   */
  static NamespaceRule startingAt(long start) {
    SequenceRule defaults = SequenceRule.DEFAULT;
    return NamespaceRule.of(
        new SequenceRule(
            SequenceMode.MONOTONIC,
            start,
            defaults.step(),
            defaults.max(),
            defaults.rangeSizeMin(),
            defaults.rangeSizeMax()));
  }

  /** Returns why a namespace can't serve as a key, or null if it can. */
  static @Nullable Problem unfit(NamespaceRecord namespace) {
    NamespaceRule rule = namespace.rule();
    SequenceRule sequence = rule.sequence();
    if (rule.kind() != Kind.SEQUENCE || sequence == null) {
      return unfit(namespace, "is of kind " + rule.kind().name().toLowerCase(Locale.ROOT));
    }
    if (sequence.template() != null) {
      return unfit(namespace, "has a template");
    }
    if (sequence.step() != 1) {
      return unfit(namespace, "has a step of " + sequence.step());
    }
    return sequence.mode() == SequenceMode.GAPLESS ? unfit(namespace, "is gapless") : null;
  }

  private static Problem unfit(NamespaceRecord namespace, String why) {
    return Problem.refused(
        Problem.Code.WRONG_KIND,
        "namespace %s %s, but a key counts 1, 2, 3; get its IDs over HTTP with POST /generate"
            .formatted(namespace.name(), why));
  }

  /**
   * Returns the last number issued, or a failure if the mode does not track it. Before the first
   * number, returns the value that {@code SET} created the key with, because clients read it back.
   * Empty if the sequence starts at 0 and has issued nothing.
   */
  static Result<OptionalLong> last(Listed listed) {
    Problem unfit = unfit(listed.namespace());
    if (unfit != null) {
      return Result.failure(unfit);
    }
    SequenceRule rule = listed.namespace().rule().sequence();
    if (!isMonotonic(rule)) {
      return Result.failure(
          Problem.refused(
              Problem.Code.WRONG_KIND,
              ("the last number of %s is unknown: in mode range each node issues from its"
                      + " own range; GET /v1/namespaces/%s over HTTP returns the first unreserved"
                      + " number")
                  .formatted(listed.namespace().name(), listed.namespace().name())));
    }
    long next = listed.highWaterMark().orElse(0);
    return Result.of(next == 0 ? OptionalLong.empty() : OptionalLong.of(next - 1));
  }

  /** Returns whether the next number to be issued is exactly {@code last + 1}. */
  static boolean isAt(Listed listed, long last) {
    return unfit(listed.namespace()) == null
        && listed.highWaterMark().orElse(-1) == last + 1
        && issuesFromMark(listed);
  }

  /**
   * Returns whether the next number is the high-water mark. In mode range a node may hold lower
   * ones.
   */
  static boolean issuesFromMark(Listed listed) {
    return !listed.namespace().reserved() || isMonotonic(listed.namespace().rule().sequence());
  }

  private static boolean isMonotonic(@Nullable SequenceRule rule) {
    return rule != null && rule.mode() == SequenceMode.MONOTONIC;
  }
}
