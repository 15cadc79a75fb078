package io.tidemark.node.imports;

import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.layout.CopiedText;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.SequencePrinter;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import io.tidemark.template.PrintedId;
import io.tidemark.template.Template;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the value, period, series and date that imported rows stand for. Not thread-safe. */
final class RowReader {

  private final SequenceRule rule;
  private final PeriodCalendar calendar;
  private final long epoch;

  /** The namespace's templates, newest first; empty if its IDs are plain numbers. */
  private final List<Version> versions = new ArrayList<>();

  private final Map<Period, PeriodSpan> spans = new HashMap<>();
  private final Map<String, Optional<DocumentDate>> dates = new HashMap<>();

  private record Version(int number, Template template, SequencePrinter printer) {}

  private record Match(String id, Version version, PrintedId printed) {}

  /**
   * A row that was read.
   *
   * @param epoch the epoch that the ID prints, or else the cluster's
   */
  record Reading(ImportService.Place place, ForeignValue value, long epoch) {}

  RowReader(NamespaceRecord namespace, PeriodCalendar calendar, SequencePrinting printing) {
    this.rule = namespace.sequenceAt(namespace.templateVersion());
    this.calendar = calendar;
    this.epoch = printing.epoch().getAsLong();
    for (int number = namespace.templateVersion(); number >= 0; number--) {
      SequenceRule former = namespace.sequenceAt(number);
      Template template = former.compiled();
      if (template != null) {
        versions.add(
            new Version(
                number, template, printing.of(namespace.tenant(), namespace.name(), former)));
      }
    }
  }

  Reading read(ImportService.Row row) throws InvalidRowException {
    return versions.isEmpty() ? readNumber(row) : read(match(row.id()), row.date());
  }

  private Reading readNumber(ImportService.Row row) throws InvalidRowException {
    Set<String> numbers = spellings(row.id(), RowReader::decimal);
    if (numbers.size() != 1) {
      throw unmatched(numbers, "is not a whole number, which the namespace's IDs are");
    }
    String id = numbers.iterator().next();
    long value = Long.parseLong(id);
    String date = row.date().isEmpty() ? "" : parseDate(row.date(), false).toString();
    PeriodSpan span = PeriodSpan.ENDLESS;
    return new Reading(
        new ImportService.Place(id, "", value),
        new ForeignValue(span.label(), span.proposed(), value, new DocumentDetails("", date)),
        epoch);
  }

  private Reading read(Match match, String date) throws InvalidRowException {
    PrintedId printed = match.printed();
    if (printed.check() == PrintedId.Check.INVALID) {
      throw new InvalidRowException("id", "has wrong check digits; compare it with the document");
    }
    PeriodSpan span =
        printed
            .period()
            .map(period -> spans.computeIfAbsent(period, calendar::spanOf))
            .orElse(PeriodSpan.ENDLESS);
    String series = printed.series().orElse("");
    long value = match.version().printer().valueOf(printed);
    String label = printed.period().isEmpty() ? "" : span.label().value();
    DocumentDetails details =
        new DocumentDetails(series, dateOf(match, date), match.version().number());
    return new Reading(
        new ImportService.Place(
            match.id(), rule.hasSeriesLines() ? series + "/" + label : label, value),
        new ForeignValue(span.label(), span.proposed(), value, details),
        printed.epoch().orElse(epoch));
  }

  /** Prefers an exact match with any template to another spelling. */
  private Match match(String text) throws InvalidRowException {
    Match exact = exactMatch(text);
    if (exact != null) {
      return exact;
    }
    Set<String> ids = new LinkedHashSet<>();
    versions.forEach(version -> ids.addAll(spellings(text, version.template()::spellings)));
    Match respelled = ids.size() == 1 ? exactMatch(ids.iterator().next()) : null;
    if (respelled == null) {
      throw unmatched(ids, "does not fit the template %s".formatted(rule.template()));
    }
    return respelled;
  }

  private @Nullable Match exactMatch(String id) {
    for (Version version : versions) {
      Optional<PrintedId> printed = version.template().read(id);
      if (printed.isPresent()) {
        return new Match(id, version, printed.get());
      }
    }
    return null;
  }

  /** Returns the IDs that a text can mean after a spreadsheet has formatted or quoted it. */
  private static Set<String> spellings(String text, Function<String, Set<String>> idsOf) {
    Set<String> ids = new LinkedHashSet<>();
    for (String form : CopiedText.forms(text)) {
      Set<String> numbers = CopiedText.numbers(form);
      numbers.forEach(number -> ids.addAll(idsOf.apply(number)));
      // 2026.001 looks like a number, but a template may have a dot.
      ids.addAll(idsOf.apply(form));
      if (!ids.isEmpty()) {
        break;
      }
    }
    return ids;
  }

  private static Set<String> decimal(String text) {
    try {
      return CopiedText.isDigits(text) ? Set.of(Long.toString(Long.parseLong(text))) : Set.of();
    } catch (NumberFormatException e) {
      return Set.of(); // Too large.
    }
  }

  private static InvalidRowException unmatched(Set<String> ids, String otherwise) {
    return new InvalidRowException(
        "id",
        ids.size() > 1
            ? "can mean %s; write it as printed".formatted(String.join(" or ", ids))
            : otherwise);
  }

  /** Returns the date to record: the given one, or else the earliest that the ID can have. */
  private String dateOf(Match match, String text) throws InvalidRowException {
    Template template = match.version().template();
    Period period = match.printed().period().orElse(null);
    LocalDateTime printed = match.printed().date().orElse(null);
    boolean needsHour = rule.periods().reset() == Reset.HOURLY || template.printsDocumentHour();
    if (text.isEmpty()) {
      return printed == null ? "" : format(printed, needsHour);
    }
    DocumentDate given = parseDate(text, needsHour);
    int printedHour = printed != null ? printed.getHour() : period != null ? period.hour() : 0;
    LocalDateTime date = given.day().atTime(given.hour().orElse(printedHour), 0);
    if (period != null && !period.equals(rule.recurrence().periodOf(given.day(), date.getHour()))) {
      throw new InvalidRowException(
          "date",
          "%s is not in period %s of the ID; correct one of them".formatted(given, period.label()));
    }
    if (printed != null && !template.printsSameDate(printed, date)) {
      throw new InvalidRowException(
          "date", "%s is not the date that the ID prints; correct one of them".formatted(given));
    }
    return format(date, needsHour || given.hour().isPresent());
  }

  private DocumentDate parseDate(String text, boolean needsHour) throws InvalidRowException {
    return dates
        .computeIfAbsent(text, DocumentDate::parse)
        .or(() -> inZone(text, needsHour))
        .orElseThrow(
            () ->
                new InvalidRowException(
                    "date", "must be a date from 1971 on, such as 2026-11-30 or 2026-11-30T15"));
  }

  private Optional<DocumentDate> inZone(String time, boolean needsHour) {
    try {
      LocalDateTime local =
          OffsetDateTime.parse(time)
              .atZoneSameInstant(ZoneId.of(rule.periods().zone()))
              .toLocalDateTime();
      return DocumentDate.parse(format(local, needsHour));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static String format(LocalDateTime date, boolean withHour) {
    OptionalInt hour = withHour ? OptionalInt.of(date.getHour()) : OptionalInt.empty();
    return new DocumentDate(date.toLocalDate(), hour).toString();
  }
}
