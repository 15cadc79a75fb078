package io.tidemark.core.line;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.ReservedCapacityRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Transition;

/** Says what a caller can do about a period that is not open. It names only changes that work. */
public final class PeriodAdvice {

  private static final long DAY_MILLIS = 86_400_000;

  private PeriodAdvice() {}

  /**
   * Returns the advice for a period that has ended.
   *
   * @param begun whether the period has a line
   */
  public static String afterEnd(
      NamespaceRecord namespace, long endMillis, boolean begun, long time) {
    if (!canReopen(namespace, endMillis, begun, time)) {
      return "it can't be reopened, so use a date in the current period";
    }
    return "to number a document dated in it, set \"late\" in the rule to \"%dd\" or more"
        .formatted(daysCovering(time - endMillis));
  }

  /** Returns whether a longer {@code late} would reopen a period that has ended. */
  public static boolean canReopen(
      NamespaceRecord namespace, long endMillis, boolean begun, long time) {
    SequenceRule longest =
        namespace.sequenceAt(namespace.templateVersion()).withLate(SequenceRule.LATE_MILLIS_MAX);
    return time - endMillis < SequenceRule.LATE_MILLIS_MAX
        && (begun
            || endMillis
                > NamespaceRules.closedMillis(
                    namespace, namespace.generation() == 1, NamespaceRule.of(longest), time));
  }

  /** Returns how to open a period before its start, or nothing if the rule can't do so any more. */
  static String beforeStart(Transition transition, NamespaceRecord namespace, long startMillis) {
    long aheadMillis = startMillis - transition.replicatedTimeMillis();
    return namespace.isFrozen()
            || ReservedCapacityRecord.count(transition.view(), namespace.key()) > 0
            || aheadMillis >= SequenceRule.LATE_MILLIS_MAX
        ? ""
        : "; until the namespace's first ID, you can also set \"early\" to \"%dd\" or more"
            .formatted(daysCovering(aheadMillis));
  }

  private static long daysCovering(long millis) {
    return millis / DAY_MILLIS + 1;
  }
}
