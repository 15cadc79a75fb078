package io.tidemark.node.register.gap;

import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Document;
import io.tidemark.core.register.Position;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.period.DocumentDates;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.register.line.SlicedRead;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.period.Period;
import java.time.LocalDate;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;

/**
 * Counts the numbers of one line in ascending order, a step at a time.
 *
 * <p>For a gapless sequence without dates it reads only the gaps, and all other numbers count as
 * issued. Otherwise it also reads the documents. Numbers without a date, such as those that an
 * import skipped, may then lie anywhere between the dates of the documents around them, and count
 * if any such day is selected.
 */
final class LineCount implements SlicedRead.Step {

  /** What the lines of one report share. */
  record Context(
      NamespaceRecord namespace,
      PeriodCalendar calendar,
      SequencePrinting printing,
      GapSelection selection,
      SlicedRead read,
      Tally tally) {}

  private final Context report;
  private final NamespaceRecord namespace;
  private final SequenceRule rule;
  private final String series;
  private final PeriodSpan span;
  private final PeriodLabel label;

  /** The first value that has not been counted. */
  private long next;

  /** The date of the last document that had one, or else the start of the period. */
  private LocalDate lastDate;

  /** The numbers without a date since then. */
  private Tally pending;

  LineCount(Context report, String series, PeriodSpan span) {
    this.report = report;
    this.namespace = report.namespace();
    this.rule = namespace.sequenceAt(namespace.templateVersion());
    this.series = series;
    this.span = span;
    this.label = span.label();
    this.next = rule.start();
    Period period = span.period();
    this.lastDate = period == null ? LocalDate.MIN : period.firstDay();
    this.pending = report.tally().blank();
  }

  @Override
  public int read(View view) {
    LineKey key = Lines.key(view, namespace, series, label);
    LineRecord line = key == null ? null : view.table(LineRecord.TABLE).get(key);
    if (key == null || line == null) {
      countUnused(view);
      return 0;
    }
    NavigableMap<Long, GapRecord> gaps = gaps(view, key);
    NavigableMap<Long, Optional<Document>> documents = documents(view);
    long end = Math.min(endOf(gaps), endOf(documents));
    NavigableSet<Long> values = new TreeSet<>(gaps.headMap(end).keySet());
    values.addAll(documents.headMap(end).keySet());
    for (long value : values) {
      countUnlisted(value);
      GapRecord gap = gaps.get(value);
      Optional<Document> document = documents.getOrDefault(value, Optional.empty());
      if (gap != null) {
        countGap(view, gap, document);
      } else {
        document.ifPresent(found -> countDocument(found));
      }
    }
    countUnlisted(Math.min(end, line.highWaterMark()));
    if (end < line.highWaterMark()) {
      report.read().push(this);
    } else {
      finish();
    }
    return gaps.size() + documents.size();
  }

  private NavigableMap<Long, GapRecord> gaps(View view, LineKey line) {
    NavigableMap<Long, GapRecord> gaps = new TreeMap<>();
    view.table(GapRecord.TABLE)
        .scanGroup(
            new RangeKey(line, next),
            key -> key.line().equals(line),
            (key, gap) -> {
              gaps.put(key.first(), gap);
              return gaps.size() < SlicedRead.STEP_ROWS;
            });
    return gaps;
  }

  /** Returns the next rows of the register. Those without a document still bound the step. */
  private NavigableMap<Long, Optional<Document>> documents(View view) {
    NavigableMap<Long, Optional<Document>> documents = new TreeMap<>();
    if (report.selection().hasDates() || !namespace.isGapless()) {
      Register.scan(
          view,
          namespace,
          series.isEmpty() ? null : series,
          label,
          new Position(label, next),
          (position, document) -> {
            // A transaction's row is at its last value.
            long first = document == null ? position.value() : document.range().first();
            documents.put(first, Optional.ofNullable(document));
            return documents.size() < SlicedRead.STEP_ROWS;
          });
    }
    return documents;
  }

  /** Returns the value below which a step has all rows of a table. */
  private static long endOf(NavigableMap<Long, ?> rows) {
    return rows.size() < SlicedRead.STEP_ROWS ? Long.MAX_VALUE : rows.lastKey();
  }

  /** An unused line starts above the values that a lost cluster may have issued. */
  private void countUnused(View view) {
    long mark = Lines.firstValue(view, namespace, label, span.proposed());
    DocumentDetails details = DocumentDetails.NONE.withTemplateVersion(namespace.templateVersion());
    long time = view.cluster().floor().timeMillis();
    countGap(
        view,
        new GapRecord(mark, GapRecord.Cause.RESTORED, "", time, "", "", details),
        Optional.empty());
    finish();
  }

  /** Counts the numbers below a value that are in no gap, and in no document that was read. */
  private void countUnlisted(long end) {
    Count withoutDates = namespace.isGapless() ? Count.ISSUED : Count.UNCONFIRMED;
    pending.add(report.selection().hasDates() ? Count.UNDATED : withoutDates, advanceTo(end));
  }

  private void countDocument(Document document) {
    long first = next;
    long numbers = advanceTo(document.range().end());
    if (!report.selection().hasDates()) {
      pending.add(Count.ISSUED, numbers);
      return;
    }
    Optional<LocalDate> day = dayOf(document);
    day.ifPresentOrElse(this::settle, () -> pending.add(Count.UNDATED, numbers));
    if (numbers > 0 && day.filter(report.selection()::contains).isPresent()) {
      report.tally().add(Count.ISSUED, numbers);
      extendSpan(
          first,
          value ->
              report
                  .printing()
                  .ids(
                      namespace,
                      label,
                      new IdRange(value, value + 1, 1),
                      document.epoch(),
                      document.details())
                  .getFirst());
    }
  }

  /**
   * Counts a gap. That of a cancellation comes with its document, unless it is past its retention.
   */
  private void countGap(View view, GapRecord gap, Optional<Document> document) {
    if (gap.end() <= next) {
      return;
    }
    if (!report.selection().hasDates() || gap.cause().isSkip()) {
      add(view, gap, pending);
      return;
    }
    long first = next;
    Optional<LocalDate> day = document.isPresent() ? dayOf(document.get()) : dayOf(gap);
    if (document.isPresent()) {
      day.ifPresent(this::settle);
    }
    if (day.isEmpty()) {
      countUnlisted(gap.end());
    } else if (report.selection().contains(day.get())) {
      add(view, gap, report.tally());
      SequencePrinting original =
          new GapPrinting(view, namespace, report.printing()).printingOf(series, label, first, gap);
      extendSpan(first, value -> original.masked(namespace, label, value, gap.details()));
    } else {
      advanceTo(gap.end());
    }
  }

  private void add(View view, GapRecord gap, Tally tally) {
    GapPrinting printing = new GapPrinting(view, namespace, report.printing());
    long first = next;
    tally.add(printing.count(gap), advanceTo(gap.end()));
    if (report.selection().lists(gap)) {
      tally.list(placeOf(first), () -> printing.gap(series, label, first, gap));
    }
  }

  /** Notes that the numbers just counted have a selected date. */
  private void extendSpan(long first, LongFunction<String> print) {
    long last = next - rule.step();
    report.tally().extendTo(placeOf(first), () -> print.apply(first));
    report.tally().extendTo(placeOf(last), () -> print.apply(last));
  }

  private Optional<LocalDate> dayOf(Document document) {
    return Optional.ofNullable(DocumentDates.of(namespace, document)).map(DocumentDate::day);
  }

  /** Returns the date that was requested, or else the day on which a transaction left the gap. */
  private Optional<LocalDate> dayOf(GapRecord gap) {
    String date = gap.details().documentDate();
    if (date.isEmpty() && gap.cause() != GapRecord.Cause.CANCELLED) {
      date = report.calendar().dateAt(gap.timeMillis(), span.period(), rule);
    }
    return DocumentDate.parse(date).map(DocumentDate::day);
  }

  /** Decides on the pending numbers, now that the date after them is known. */
  private void settle(LocalDate date) {
    if (report.selection().overlaps(lastDate, date)) {
      report.tally().addAll(pending);
    }
    pending = pending.blank();
    lastDate = date;
  }

  private void finish() {
    Period period = span.period();
    settle(period == null ? LocalDate.MAX : period.end().minusHours(1).toLocalDate());
  }

  /** Returns how many numbers it has passed. */
  private long advanceTo(long end) {
    long numbers = Math.max(0, end - next) / rule.step();
    next = Math.max(next, end);
    return numbers;
  }

  private Place placeOf(long value) {
    return new Place(series, label.value(), value);
  }
}
