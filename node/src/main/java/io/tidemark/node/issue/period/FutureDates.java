package io.tidemark.node.issue.period;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.node.service.request.Problem;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a mistyped year out of a chronological sequence, where it would block every earlier date of
 * its period. It is only for new documents: a retry must get its number, whatever its date.
 */
public final class FutureDates {

  private static final long AHEAD_MILLIS_MAX = Duration.ofDays(31).toMillis();

  private FutureDates() {}

  /**
   * Returns a problem if a date is too far ahead, or null. In a period that {@code early} has
   * opened, the distance counts from the period's start.
   */
  public static @Nullable Problem refusal(
      NamespaceRecord namespace, PeriodSpan span, DocumentDetails details, long nowMillis) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    long fromMillis = rule.resets() ? Math.max(nowMillis, span.window().startMillis()) : nowMillis;
    // The state machine refuses a period that is not open yet.
    if (!rule.numbering().chronological()
        || fromMillis - nowMillis > rule.numbering().earlyMillis()) {
      return null;
    }
    String latest =
        PeriodCalendar.require(namespace.name(), rule)
            .dateAt(fromMillis + AHEAD_MILLIS_MAX, null, rule);
    return details.day().compareTo(latest) <= 0
        ? null
        : Problem.refused(
            Problem.Code.DATE_OUT_OF_ORDER,
            "%s is more than 31 days ahead, and namespace %s is chronological, so it would refuse earlier dates afterwards; check the date, and if it is right, set \"chronological\" to false first"
                .formatted(details.day(), namespace.name()));
  }
}
