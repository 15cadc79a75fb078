package io.tidemark.redis;

import io.tidemark.core.Kind;
import io.tidemark.core.NamespaceRecord;
import io.tidemark.core.NamespaceRule;
import io.tidemark.core.SequenceMode;
import io.tidemark.core.SequenceRule;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Namespaces.Listed;
import io.tidemark.node.service.Problem;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The rule that a key needs: a sequence that prints 1, 2, 3 and so on. Callers reckon with such
 * numbers, as when they take the one that they got by {@code INCRBY key 10} for the last of ten.
 */
final class PlainRule {

  private PlainRule() {}

  /** Of a key that a command makes: its numbers rise over the whole cluster, as with Redis. */
  static NamespaceRule startingAt(long start) {
    SequenceRule usual = SequenceRule.DEFAULT;
    return NamespaceRule.of(
        new SequenceRule(
            SequenceMode.MONOTONIC,
            start,
            usual.step(),
            usual.max(),
            usual.rangeSizeMin(),
            usual.rangeSizeMax()));
  }

  /** Why a namespace has another rule; null if it has such a one. */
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
        "namespace %s %s, and a key counts 1, 2, 3; get its IDs over HTTP, by POST /generate"
            .formatted(namespace.name(), why));
  }

  /**
   * The last number that was given away, if the cluster knows. Before the first one it is what
   * {@code SET} made the key with, because clients read that back; empty if the key begins at 0.
   */
  static Answer<OptionalLong> last(Listed listed) {
    Problem unfit = unfit(listed.namespace());
    if (unfit != null) {
      return Answer.denied(unfit);
    }
    SequenceRule rule = listed.namespace().rule().sequence();
    if (!isMonotonic(rule)) {
      return Answer.denied(
          Problem.refused(
              Problem.Code.WRONG_KIND,
              "nobody knows the last number of %s: in mode range each node issues numbers of its own; GET /v1/namespaces/%s over HTTP tells the first that no node has"
                  .formatted(listed.namespace().name(), listed.namespace().name())));
    }
    long next = listed.highWaterMark().orElse(0);
    return Answer.of(next == 0 ? OptionalLong.empty() : OptionalLong.of(next - 1));
  }

  /** Whether this number was the last one, and none came after it. */
  static boolean stoodAt(Listed listed, long last) {
    return unfit(listed.namespace()) == null
        && listed.highWaterMark().orElse(-1) == last + 1
        && issuesFromMark(listed);
  }

  /** Whether the next number is the high-water mark. In mode range a node may hold lower ones. */
  static boolean issuesFromMark(Listed listed) {
    return !listed.namespace().reserved() || isMonotonic(listed.namespace().rule().sequence());
  }

  private static boolean isMonotonic(@Nullable SequenceRule rule) {
    return rule != null && rule.mode() == SequenceMode.MONOTONIC;
  }
}
