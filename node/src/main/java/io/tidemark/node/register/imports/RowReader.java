package io.tidemark.node.register.imports;

import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.FieldFault.RowCode;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.issue.period.MistypedDates;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.KnownSeries;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.register.document.SequenceIds;
import io.tidemark.node.register.document.TwinSeries;
import io.tidemark.node.service.request.Problem;
import io.tidemark.period.Period;
import io.tidemark.template.UnreadableIdException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the value, period, series, date and link that the rows of one import stand for. */
final class RowReader {

  private final View view;
  private final NamespaceRecord namespace;
  private final SequencePrinting printing;
  private final PeriodCalendar calendar;
  private final long epoch;
  private final boolean overwrites;
  private final SequenceIds ids;
  private final RowDates dates;
  private final Map<Period, PeriodSpan> spans = new HashMap<>();

  /** The series that the rows are known to have. */
  private final Set<String> series = new LinkedHashSet<>();

  /** One warning for each field, however many rows deserve it. */
  private final Map<String, String> warnings = new LinkedHashMap<>();

  /** A row that was read. */
  record Reading(ImportService.Place place, ImportRow row) {}

  RowReader(
      View view,
      NamespaceRecord namespace,
      SequencePrinting printing,
      List<ImportService.Row> rows,
      boolean overwrites) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    this.view = view;
    this.overwrites = overwrites;
    this.namespace = namespace;
    this.printing = printing;
    this.calendar = PeriodCalendar.require(namespace.name(), rule);
    this.epoch = view.cluster().epoch();
    this.dates = new RowDates(namespace);
    this.ids = new SequenceIds(namespace, printing, this::existingSeries);
    if (rule.hasSeries()) {
      SequenceIds lookup = new SequenceIds(namespace, printing);
      rows.forEach(row -> lookup.exact(row.id()).ifPresent(id -> series.add(id.series())));
    }
  }

  Reading read(ImportService.Row row) throws InvalidRowException {
    SequenceIds.Match id = readId(ids, "id", row.id());
    series.add(id.series());
    DocumentDetails details = dates.details(id, row.date()).withCorrects(corrected(row, id));
    if (!details.statedDate().isEmpty() && !details.isDateUnknown()) {
      warnings.putIfAbsent(
          "date",
          "%s is dated %s, outside the period or date in its ID; such dates are recorded as given"
              .formatted(id.id(), details.statedDate()));
    }
    PeriodSpan span =
        id.printed()
            .period()
            .map(period -> spans.computeIfAbsent(period, calendar::spanOf))
            .orElse(PeriodSpan.ENDLESS);
    ForeignValue number = new ForeignValue(span.label(), span.proposed(), id.value(), details);
    boolean replacesDate = overwrites && !row.date().isEmpty() && !number.isFree(view, namespace);
    Problem mistyped =
        MistypedDates.refusal(
            namespace,
            span,
            replacesDate ? new DocumentDetails(id.series(), details.documentDate()) : details,
            view.cluster().replicatedTimeMillis());
    // A held namespace must be able to import what it issued before the restore.
    if (mistyped != null
        && (replacesDate || number.isFree(view, namespace))
        && !RestoreHistory.isHeld(view, namespace)) {
      throw new InvalidRowException(row.date().isEmpty() ? "id" : "date", mistyped.detail());
    }
    if (replacesDate) {
      // Only a stated date replaces the recorded one.
      number =
          new ForeignValue(
              span.label(),
              span.proposed(),
              id.value(),
              details.withStatedDate(details.documentDate()));
    }
    String line = (Lines.areBySeries(namespace) ? id.series() + "/" : "") + span.label().value();
    return new Reading(
        new ImportService.Place(id.id(), line, id.value()),
        new ImportRow(
            number,
            id.printed().epoch().orElse(epoch),
            row.ref(),
            row.transaction(),
            row.state(),
            row.reason()));
  }

  /** Returns the warnings about the rows that were read. */
  List<String> warnings() {
    return Stream.concat(
            series.stream()
                .flatMap(name -> TwinSeries.warningIfNew(view, namespace, name).stream()),
            warnings.values().stream())
        .toList();
  }

  private Optional<String> existingSeries(String name) {
    return series.contains(name)
        ? Optional.of(name)
        : KnownSeries.find(view, namespace, name)
            .or(() -> series.stream().filter(name::equalsIgnoreCase).findFirst());
  }

  /** The corrected document need not be recorded, because files are imported in any order. */
  private @Nullable DocumentId corrected(ImportService.Row row, SequenceIds.Match own)
      throws InvalidRowException {
    if (row.corrects().isEmpty()) {
      return null;
    }
    NamespaceName name = Objects.requireNonNullElse(row.correctsNamespace(), namespace.name());
    if (!name.equals(namespace.name())) {
      return new DocumentId(name, printedIn(name, row.corrects()));
    }
    String id = readId(ids, "corrects", row.corrects()).id();
    if (id.equals(own.id())) {
      throw new InvalidRowException(
          "corrects", "is the document's own ID; name another document, or its corrects_namespace");
    }
    return new DocumentId(name, id);
  }

  private String printedIn(NamespaceName name, String text) throws InvalidRowException {
    NamespaceRecord other =
        view.table(NamespaceRecord.TABLE).get(new NamespaceKey(namespace.tenant(), name));
    if (other == null) {
      throw new InvalidRowException(
          "corrects_namespace", "%s does not exist; create it first".formatted(name));
    }
    if (other.rule().sequence() == null) {
      return text.strip();
    }
    SequenceIds reader =
        new SequenceIds(other, printing, typed -> KnownSeries.find(view, other, typed));
    return readId(reader, "corrects", text).id();
  }

  private static SequenceIds.Match readId(SequenceIds reader, String field, String text)
      throws InvalidRowException {
    try {
      return reader.read(text);
    } catch (UnreadableIdException e) {
      throw new InvalidRowException(
          field,
          e.getMessage(),
          (e.isMisfit() && field.equals("id")) ? RowCode.FOREIGN_ID : RowCode.INVALID_ROW);
    }
  }
}
