package io.tidemark.node.register.imports;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.node.register.document.SequenceIds;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import io.tidemark.template.Template;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Works out the dates to record for imported rows. Not thread-safe. */
final class RowDates {

  private final NamespaceRecord namespace;
  private final SequenceRule rule;
  private final Map<String, Optional<DocumentDate>> parsed = new HashMap<>();

  RowDates(NamespaceRecord namespace) {
    this.namespace = namespace;
    this.rule = namespace.sequenceAt(namespace.templateVersion());
  }

  /**
   * Returns details that print the ID as it is, and that show the given date.
   *
   * @param text empty if the row has no date
   */
  DocumentDetails details(SequenceIds.Match id, String text) throws InvalidRowException {
    Template template = namespace.sequenceAt(id.templateVersion()).compiled();
    boolean needsHour =
        rule.periods().reset() == Reset.HOURLY
            || (template != null && template.printsDocumentHour());
    Optional<LocalDateTime> printed = id.printed().date();
    DocumentDetails asPrinted =
        new DocumentDetails(
            id.series(),
            printed.map(date -> format(date, needsHour)).orElse(""),
            id.templateVersion());
    Optional<LocalDateTime> earliest =
        printed.or(
            () -> id.printed().period().map(period -> period.firstDay().atTime(period.hour(), 0)));
    if (text.isEmpty()) {
      boolean printsDay = earliest.isPresent() && isOnlyDay(id, earliest.get());
      return printsDay ? asPrinted : asPrinted.withStatedDate(DocumentDetails.UNKNOWN_DATE);
    }
    DocumentDate given = parse(text, needsHour);
    int hour = given.hour().orElse(earliest.map(LocalDateTime::getHour).orElse(0));
    LocalDateTime date = given.day().atTime(hour, 0);
    if (agrees(id, date)) {
      return new DocumentDetails(
          id.series(), format(date, needsHour || given.hour().isPresent()), id.templateVersion());
    }
    return asPrinted.withStatedDate(given.toString());
  }

  /** Returns whether a document of that date could have got the ID. */
  private boolean agrees(SequenceIds.Match id, LocalDateTime date) {
    Template template = namespace.sequenceAt(id.templateVersion()).compiled();
    Period period = id.printed().period().orElse(null);
    LocalDateTime printed = id.printed().date().orElse(null);
    return (period == null
            || period.equals(rule.recurrence().periodOf(date.toLocalDate(), date.getHour())))
        && (template == null || printed == null || template.printsSameDate(printed, date));
  }

  /** An ID may lack the day, the month or the year. A 31st and a leap day take longest to recur. */
  private boolean isOnlyDay(SequenceIds.Match id, LocalDateTime earliest) {
    return Stream.of(
            earliest.plusDays(1),
            earliest.plusMonths(1),
            earliest.plusMonths(2),
            earliest.plusYears(4))
        .noneMatch(later -> later.getYear() <= DocumentDate.YEAR_MAX && agrees(id, later));
  }

  private DocumentDate parse(String text, boolean needsHour) throws InvalidRowException {
    return parsed
        .computeIfAbsent(text, DocumentDate::parse)
        .or(() -> ofTime(text, needsHour))
        .orElseThrow(() ->
            new InvalidRowException(
                "date", "must be a date from 1971 on, such as 2026-11-30 or 2026-11-30T15"));
  }

  /** Without a zone in the rule, a time counts as written. */
  private Optional<DocumentDate> ofTime(String text, boolean needsHour) {
    try {
      OffsetDateTime time = OffsetDateTime.parse(text);
      ZoneId zone = rule.namesZone() ? ZoneId.of(rule.periods().zone()) : time.getOffset();
      return DocumentDate.parse(format(time.atZoneSameInstant(zone).toLocalDateTime(), needsHour));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static String format(LocalDateTime date, boolean withHour) {
    OptionalInt hour = withHour ? OptionalInt.of(date.getHour()) : OptionalInt.empty();
    return new DocumentDate(date.toLocalDate(), hour).toString();
  }
}
