package io.tidemark.node.issue.period;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.line.DetailRules;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where the numbers of a request come from: the period, the series and the date.
 *
 * @param dated whether the caller gave the date
 * @param dateEndMillis as in {@link LineCommand.ReserveRange}
 */
public record Placement(
    PeriodSpan span, DocumentDetails details, boolean dated, long dateEndMillis) {

  /**
   * Places a request for a sequence.
   *
   * @param date null for the present
   * @param storesDate whether the date will be stored with a document, so that it has a meaning
   *     under any rule
   */
  public static Result<Placement> of(
      NamespaceRecord namespace,
      @Nullable DocumentDate date,
      String series,
      long nowMillis,
      boolean storesDate) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    Rejected badSeries = DetailRules.seriesRefusal(namespace, series);
    if (badSeries != null) {
      return Result.failure(Problem.of(badSeries));
    }
    Optional<PeriodCalendar> calendar = PeriodCalendar.of(rule);
    if (calendar.isEmpty()) {
      return Result.failure(PeriodCalendar.unknownZone(namespace.name(), rule));
    }
    if (date == null) {
      PeriodSpan span = calendar.get().at(nowMillis);
      String today = rule.needsDate() ? calendar.get().dateAt(nowMillis, span.period(), rule) : "";
      long endMillis =
          today.isEmpty() ? LineCommand.NO_DATE_END : calendar.get().dateEndMillis(nowMillis, rule);
      return Result.of(new Placement(span, new DocumentDetails(series, today), false, endMillis));
    }
    boolean kept = storesDate || rule.needsDate();
    if (!rule.resets() && !kept) {
      return Result.failure(withoutPeriods(namespace.name()));
    }
    PeriodSpan span =
        !rule.resets()
            ? PeriodSpan.ENDLESS
            : calendar.get().spanOf(rule.recurrence().periodOf(date.day(), date.hour().orElse(0)));
    // The state machine refuses a closed date, unless the request is a retry.
    boolean sent = kept || namespace.rule().closing().covers(date.day());
    return Result.of(
        new Placement(
            span,
            new DocumentDetails(series, sent ? date.toString() : ""),
            true,
            LineCommand.NO_DATE_END));
  }

  /** Returns a problem if a new document can't be dated {@linkplain MistypedDates so far ahead}. */
  public @Nullable Problem tooFarAhead(NamespaceRecord namespace, long nowMillis) {
    return dated ? MistypedDates.refusal(namespace, span, details, nowMillis) : null;
  }

  /** Returns the problem for a date that has no meaning in a namespace. */
  public static Problem withoutPeriods(NamespaceName name) {
    return Problem.refused(
        Problem.Code.WRONG_KIND,
        "namespace %s has no periods, so a date has no meaning; leave it out".formatted(name));
  }

  /** Returns the placement of a document that corrects the given one, if any. */
  public Placement correcting(@Nullable DocumentId target) {
    return target == null
        ? this
        : new Placement(span, details.withCorrects(target), dated, dateEndMillis);
  }

  /** Returns the command that reserves exactly this many values. */
  public LineCommand.ReserveRange reservation(NamespaceRecord namespace, int count) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    boolean opensOthers = rule.periods().lateMillis() > 0 || rule.numbering().earlyMillis() > 0;
    return new LineCommand.ReserveRange(
        namespace.name(),
        namespace.generation(),
        span.label(),
        count,
        count,
        span.proposed(),
        dated && opensOthers,
        details,
        dateEndMillis);
  }
}
