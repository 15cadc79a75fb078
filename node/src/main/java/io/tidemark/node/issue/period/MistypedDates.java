package io.tidemark.node.issue.period;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.Problem;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Warns about a date that looks mistyped. A chronological sequence refuses one that is far ahead,
 * because it would block every earlier date of its period. It is only for new documents: a retry
 * must get its number, whatever its date.
 */
public final class MistypedDates {

  private static final int AHEAD_DAYS_MAX = 31;
  private static final long AHEAD_MILLIS_MAX = Duration.ofDays(AHEAD_DAYS_MAX).toMillis();

  /** In January, people still type the old year. */
  private static final int BACK_DAYS_MAX = 300;

  private MistypedDates() {}

  /** Returns a warning if the date of a gapless sequence's document is far from today. */
  public static Optional<String> warning(
      NamespaceRecord namespace, DocumentDate date, long nowMillis) {
    long days = date.day().toEpochDay() - Duration.ofMillis(nowMillis).toDays();
    return namespace.isGapless() && (days > AHEAD_DAYS_MAX || days < -BACK_DAYS_MAX)
        ? Optional.of(
            "the date %s is %d days %s; if it is mistyped, cancel the document and issue a new one"
                .formatted(date, Math.abs(days), days > 0 ? "ahead" : "ago"))
        : Optional.empty();
  }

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
