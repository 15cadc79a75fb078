package io.tidemark.node.issue.period;

import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.period.Period;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import io.tidemark.template.Template;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Maps the periods of a rule to time spans, using this machine's time zone data.
 *
 * <ol>
 *   <li>Every instant lies in exactly one span, and spans are contiguous.
 *   <li>A period is never re-entered, even if local time repeats: its span ends at the first start
 *       of the next one.
 * </ol>
 */
public final class PeriodCalendar {

  private final Recurrence recurrence;
  private final ZoneRules zone;

  private PeriodCalendar(Recurrence recurrence, ZoneRules zone) {
    this.recurrence = recurrence;
    this.zone = zone;
  }

  /** Returns the calendar of a rule, or empty if this machine doesn't know its zone. */
  public static Optional<PeriodCalendar> of(SequenceRule rule) {
    try {
      return Optional.of(
          new PeriodCalendar(rule.recurrence(), ZoneId.of(rule.periods().zone()).getRules()));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Returns the calendar of a rule, or refuses the request. */
  public static PeriodCalendar require(NamespaceName namespace, SequenceRule rule) {
    return of(rule).orElseThrow(() -> new ProblemException(unknownZone(namespace, rule)));
  }

  /** Returns the problem for a namespace whose zone this machine doesn't know. */
  public static Problem unknownZone(NamespaceName namespace, SequenceRule rule) {
    return Problem.unavailable(
        Problem.Code.RANGE_EXHAUSTED,
        "this node's time zone tables don't know %s, the zone of namespace %s; update its JDK, or use another node"
            .formatted(rule.periods().zone(), namespace));
  }

  /** Returns the span that contains an instant. */
  public PeriodSpan at(long millis) {
    if (recurrence.reset() == Reset.NONE) {
      return PeriodSpan.ENDLESS;
    }
    LocalDateTime local = LocalDateTime.ofInstant(Instant.ofEpochMilli(millis), offsetAt(millis));
    PeriodSpan span = spanOf(recurrence.periodOf(local.toLocalDate(), local.getHour()));
    while (millis >= span.window().endMillis()) {
      span = after(span);
    }
    return span;
  }

  /**
   * Returns the date of a document that is issued at an instant without a date of its own. It lies
   * in the given period even if the instant doesn't.
   *
   * @return as in {@link DocumentDetails#date}; it has an hour only if the rule needs one
   */
  public String dateAt(long millis, @Nullable Period period, SequenceRule rule) {
    LocalDateTime local = LocalDateTime.ofInstant(Instant.ofEpochMilli(millis), offsetAt(millis));
    if (period != null) {
      LocalDateTime first = period.firstDay().atTime(period.hour(), 0);
      LocalDateTime last = period.end().minusHours(1);
      local = local.isBefore(first) ? first : local.isAfter(last) ? last : local;
    }
    return local.toLocalDate()
        + (needsHour(rule, local) ? (local.getHour() < 10 ? "T0" : "T") + local.getHour() : "");
  }

  /** Returns the end of the {@linkplain #dateAt date at} an instant. It is after that instant. */
  long dateEndMillis(long millis, SequenceRule rule) {
    LocalDateTime local = LocalDateTime.ofInstant(Instant.ofEpochMilli(millis), offsetAt(millis));
    ChronoUnit unit = needsHour(rule, local) ? ChronoUnit.HOURS : ChronoUnit.DAYS;
    LocalDateTime end = local.truncatedTo(unit).plus(1, unit);
    while (firstInstant(end) <= millis) { // Local time is repeating.
      end = end.plus(1, unit);
    }
    return firstInstant(end);
  }

  private static boolean needsHour(SequenceRule rule, LocalDateTime local) {
    LocalDateTime midnight = local.toLocalDate().atStartOfDay();
    Template template = rule.compiled();
    return rule.periods().reset() == Reset.HOURLY
        || (template != null && !template.printsSameDate(midnight, midnight.plusHours(1)));
  }

  /** Returns the next span, skipping hours or days that don't exist in local time. */
  public PeriodSpan after(PeriodSpan span) {
    PeriodSpan next = span;
    do {
      Period period = next.period();
      if (period == null) {
        return span;
      }
      next = spanOf(period.next());
    } while (next.window().startMillis() >= next.window().endMillis());
    return next;
  }

  private ZoneOffset offsetAt(long millis) {
    return zone.getOffset(Instant.ofEpochMilli(millis));
  }

  /**
   * Returns the span of a period, which is empty if the period doesn't exist in local time. East of
   * UTC, the first periods of 1970 are cut off where Unix time begins.
   */
  public PeriodSpan spanOf(Period period) {
    long start = firstInstant(period.firstDay().atTime(period.hour(), 0));
    long end = firstInstant(period.end());
    return new PeriodSpan(period, new TimeWindow(Math.max(0, start), Math.max(0, end)));
  }

  /** Returns the first instant whose local time is not before the given one. */
  private long firstInstant(LocalDateTime local) {
    ZoneOffsetTransition transition = zone.getTransition(local);
    if (transition == null) {
      return local.toInstant(zone.getOffset(local)).toEpochMilli();
    }
    return transition.isGap()
        ? transition.getInstant().toEpochMilli()
        : local.toInstant(transition.getOffsetBefore()).toEpochMilli();
  }
}
