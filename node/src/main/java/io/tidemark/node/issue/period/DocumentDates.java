package io.tidemark.node.issue.period;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Document;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.period.Period;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Works out the date that a document shows. */
public final class DocumentDates {

  private DocumentDates() {}

  /** Returns the stored date, or else the day of issue; null if it was imported without a date. */
  public static @Nullable DocumentDate of(NamespaceRecord namespace, Document entry) {
    DocumentDetails details = entry.details();
    if (details.isDateUnknown()) {
      return null;
    }
    return details.documentDate().isEmpty()
        ? new DocumentDate(dayOfIssue(namespace, entry), OptionalInt.empty())
        : DocumentDate.parse(details.documentDate())
            .orElseGet(() ->
                new DocumentDate(LocalDate.parse(details.documentDay()), OptionalInt.empty()));
  }

  /**
   * A late commit or an import can happen outside the number's period. The day is then moved into
   * the period, because it would contradict the ID.
   */
  private static LocalDate dayOfIssue(NamespaceRecord namespace, Document entry) {
    SequenceRule rule = namespace.rule().sequence();
    LocalDate day =
        LocalDate.ofInstant(
            Instant.ofEpochMilli(entry.issuedMillis()),
            rule == null ? ZoneOffset.UTC : ZoneId.of(rule.periods().zone()));
    Optional<Period> period =
        rule == null || !rule.resets()
            ? Optional.empty()
            : Period.parse(rule.recurrence(), entry.label().value());
    if (period.isEmpty()) {
      return day;
    }
    LocalDate first = period.get().firstDay();
    LocalDate last = period.get().next().firstDay().minusDays(1);
    LocalDate notAfter = day.isAfter(last) ? last : day;
    return notAfter.isBefore(first) ? first : notAfter;
  }
}
