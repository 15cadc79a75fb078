package io.tidemark.core.line;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.template.Template;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the series and the date that a command gives for a sequence. */
public final class DetailRules {

  /** Within these years, every date lies in a period. */
  private static final int YEAR_MIN = 1971;

  private static final int YEAR_MAX = 9998;

  private DetailRules() {}

  /** Returns a rejection if the namespace is held, or null. */
  static @Nullable Rejected held(View view, NamespaceRecord namespace) {
    return RestoreHistory.isHeld(view, namespace)
        ? Rejected.of(
            RejectionReason.NAMESPACE_HELD,
            "namespace %1$s is on hold after a restore; an administrator must import the documents that were issued after the backup, and then resume it with POST /v1/namespaces/%1$s/resume"
                .formatted(namespace.name()))
        : null;
  }

  /** Returns a rejection unless there is a valid series exactly if the template prints one. */
  public static @Nullable Rejected seriesRefusal(NamespaceRecord namespace, String series) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule != null && rule.hasUnprintedSeries()) {
      return unprinted(namespace, series);
    }
    String detail;
    if (rule == null || !rule.hasSeries()) {
      if (series.isEmpty()) {
        return null;
      }
      detail =
          "is only for a template with {series}, and namespace %s has none; leave it out"
              .formatted(namespace.name());
    } else if (series.isEmpty()) {
      detail =
          "is required, because the template of namespace %s prints {series}"
              .formatted(namespace.name());
    } else if (Template.isSeries(series)) {
      return null;
    } else {
      detail = "must have 1 to 64 letters, digits, dots, dashes or underscores";
    }
    return invalidSeries(detail);
  }

  /**
   * Returns a rejection if the rule gives no new numbers to a well-formed series, or null. Replays
   * and commits are exempt.
   */
  public static @Nullable Rejected restrictedSeries(
      NamespaceRecord namespace, String series, long epoch) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null || series.isEmpty()) {
      return null;
    }
    Numbering numbering = rule.numbering();
    if (!numbering.allows(series)) {
      return invalidSeries(
          "'%s' is not among the allowed_series of namespace %s: %s"
              .formatted(series, namespace.name(), String.join(", ", numbering.allowedSeries())));
    }
    return rule.bounded(series, epoch).max() < rule.start()
        ? invalidSeries(
            "'%s' is too long for the max_length of namespace %s, %d characters per ID"
                .formatted(series, namespace.name(), numbering.maxLength()))
        : null;
  }

  /** Returns the rejection of anything that needs a line, in a namespace of unprinted series. */
  private static Rejected unprinted(NamespaceRecord namespace, String series) {
    return series.isEmpty()
        ? invalidSeries(
            "is required, because namespace %s counts in unprinted series"
                .formatted(namespace.name()))
        : noDocuments(namespace);
  }

  /** Returns the rejection of a document in a namespace of unprinted series. */
  public static Rejected noDocuments(NamespaceRecord namespace) {
    return Rejected.of(
        RejectionReason.WRONG_KIND,
        "namespace %s counts in unprinted series, which have no refs, dates, transactions or imports; send an Idempotency-Key to make a retry safe"
            .formatted(namespace.name()));
  }

  private static Rejected invalidSeries(String detail) {
    return new Rejected(
        RejectionReason.SERIES_INVALID,
        "series " + detail,
        List.of(new FieldFault("series", detail)));
  }

  /**
   * Returns a rejection if the date is malformed, outside the period or missing, or null.
   *
   * @param required whether an ID can't be issued without a date
   */
  public static @Nullable Rejected dateRefusal(
      SequenceRule rule, PeriodLabel label, DocumentDetails details, boolean required) {
    if (!details.statedDate().isEmpty()
        && !details.isDateUnknown()
        && !isValid(details.documentDateTime())) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND, "'%s' is not a date".formatted(details.statedDate()));
    }
    if (details.date().isEmpty()) {
      return required
          ? Rejected.of(
              RejectionReason.STALE_GENERATION,
              "the rule needs the document's date; retry the request")
          : null;
    }
    LocalDateTime date = details.dateTime();
    return date != null
            && isValid(date)
            && (!rule.resets()
                || rule.recurrence()
                    .periodOf(date.toLocalDate(), date.getHour())
                    .label()
                    .equals(label.value()))
        ? null
        : Rejected.of(
            RejectionReason.BAD_COMMAND,
            "'%s' is not a date of period '%s'".formatted(details.date(), label));
  }

  /** Returns a rejection if the proposer chose the date and it has ended since, or null. */
  static @Nullable Rejected ended(LineCommand.ReserveRange command, long nowMillis) {
    long endMillis = command.dateEndMillis();
    return endMillis == LineCommand.NO_DATE_END || nowMillis < endMillis
        ? null
        : Rejected.of(
            RejectionReason.CLOCK_OUT_OF_BOUNDS,
            "the node chose the date %s, which ended at %s; retry the request"
                .formatted(command.details().date(), Instant.ofEpochMilli(endMillis)));
  }

  private static boolean isValid(@Nullable LocalDateTime date) {
    return date != null && date.getYear() >= YEAR_MIN && date.getYear() <= YEAR_MAX;
  }

  /**
   * Returns a rejection if the rule is chronological and the line has a later document, or null.
   */
  static @Nullable Rejected outOfOrder(
      NamespaceRecord namespace,
      SequenceRule rule,
      @Nullable LineRecord line,
      DocumentDetails details) {
    return rule.numbering().chronological()
            && line != null
            && details.day().compareTo(line.lastDay()) < 0
        ? Rejected.of(
            RejectionReason.DATE_OUT_OF_ORDER,
            "namespace %s is chronological, and its last document is dated %s, after %s; use that date or a later one, for which a transaction needs a new id; or, if that document's date is wrong, set \"chronological\" to false, repeat this request, and set it to true again"
                .formatted(namespace.name(), line.lastDay(), details.day()))
        : null;
  }

  /** Returns the line's {@link LineRecord#lastDay} after another document. */
  static String lastDay(SequenceRule rule, LineRecord line, DocumentDetails details) {
    if (!rule.numbering().chronological()) {
      return "";
    }
    return details.day().compareTo(line.lastDay()) > 0 ? details.day() : line.lastDay();
  }
}
