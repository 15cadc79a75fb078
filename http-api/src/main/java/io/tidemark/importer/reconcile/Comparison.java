package io.tidemark.importer.reconcile;

import static io.tidemark.http.json.ApiJson.emptyToNull;

import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.http.api.file.Discrepancy;
import io.tidemark.http.api.file.Discrepancy.FieldDifference;
import io.tidemark.http.api.file.ReconciliationReport;
import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.importer.SharedNumbers;
import io.tidemark.importer.document.DocumentRow;
import io.tidemark.importer.document.FileFindings;
import io.tidemark.importer.document.IdFormat;
import io.tidemark.importer.document.SkipReason;
import java.io.Closeable;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Pairs rows with documents, and sorts them into the lists of the report. */
final class Comparison implements Closeable {

  /** More contradicting rows of one document add nothing to the report. */
  private static final int VARIANTS_MAX = 10;

  private static final int DAY_LENGTH = "2026-01-31".length();

  private final IdFormat ids;
  private final ComparedRange range;
  private final SharedNumbers shared;
  private final FileFindings findings;
  private final Discrepancies onlyHere;
  private final Discrepancies onlyInFile;
  private final Discrepancies differing;

  /** Null if the rule names none, and a time counts as the day that is written. */
  private final @Nullable ZoneId zone;

  private long matching;

  Comparison(
      Namespace namespace,
      ComparedRange range,
      Reconciliation.Capacity capacity,
      SharedNumbers shared,
      FileFindings findings) {
    String zoneName = namespace.sequence() == null ? null : namespace.sequence().zone();
    this.zone =
        (zoneName == null || zoneName.equals(SequenceRule.ZONE_DEFAULT))
            ? null
            : ZoneId.of(zoneName);
    this.ids = IdFormat.of(namespace);
    this.range = range;
    this.shared = shared;
    this.findings = findings;
    this.onlyHere = new Discrepancies(capacity);
    this.onlyInFile = new Discrepancies(capacity);
    this.differing = new Discrepancies(capacity);
  }

  /**
   * Compares both sides of one range of keys. Only the file's rows are held in memory.
   *
   * @param register passes each document to its argument
   */
  void compare(Iterable<ComparedDocument> file, Consumer<Consumer<ComparedDocument>> register) {
    Map<String, List<ComparedDocument>> byKey = new HashMap<>();
    for (ComparedDocument row : file) {
      List<ComparedDocument> rows = byKey.computeIfAbsent(row.key(), _ -> new ArrayList<>(1));
      if (rows.isEmpty()) {
        shared.addFirst();
      } else {
        ComparedDocument first = rows.getFirst();
        shared.addRepetition(row.id(), first.row(), first.traits(), row.row(), row.traits());
      }
      if (!rows.isEmpty() && rows.stream().anyMatch(row::repeats)) {
        findings.skip(row.row(), SkipReason.LINE_ITEM);
      } else if (rows.size() < VARIANTS_MAX) {
        rows.add(row);
      }
    }
    register.accept(here -> pair(here, byKey.remove(here.key())));
    byKey.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(ComparedDocument.KEY_ORDER))
        .forEach(each -> unpaired(each.getValue()));
  }

  /** A pair counts if either date is in the range, so that a wrong date shows as a difference. */
  private void pair(ComparedDocument here, @Nullable List<ComparedDocument> rows) {
    if (!range.hasDay(day(here.date())) && (rows == null || !isInRange(rows))) {
      if (here.date().isEmpty() && (rows == null || isUndated(rows))) {
        findings.warn(
            "documents without a date, such as %s, are in no range of dates and were not compared",
            here.id());
      }
      if (rows != null) {
        skipOutOfRange(rows);
      }
    } else if (rows == null) {
      onlyHere.add(discrepancy(here.id(), null, here, List.of()));
    } else {
      List<FieldDifference> differences = differences(here, rows);
      if (differences.isEmpty()) {
        matching++;
      } else {
        differing.add(discrepancy(here.id(), rows.getFirst().row(), here, differences));
      }
    }
  }

  /** A row without a date may be in the range, so it is never hidden. */
  private void unpaired(List<ComparedDocument> rows) {
    if (isInRange(rows) || isUndated(rows)) {
      ComparedDocument first = rows.getFirst();
      String id = first.id().equals(first.key()) ? first.id() : ids.printed(first.id());
      onlyInFile.add(discrepancy(id, first.row(), first, List.of()));
    } else {
      skipOutOfRange(rows);
    }
  }

  private void skipOutOfRange(List<ComparedDocument> rows) {
    rows.forEach(row -> findings.skip(row.row(), SkipReason.OUT_OF_RANGE));
  }

  private boolean isInRange(List<ComparedDocument> rows) {
    return rows.stream().anyMatch(row -> range.hasDay(day(row.date())));
  }

  private static boolean isUndated(List<ComparedDocument> rows) {
    return rows.stream().allMatch(row -> row.date().isEmpty());
  }

  private List<FieldDifference> differences(ComparedDocument here, List<ComparedDocument> rows) {
    List<FieldDifference> differences = new ArrayList<>();
    boolean hasState = false;
    for (ComparedDocument row : rows) {
      compareField("ref", here.ref(), row.ref(), differences);
      // Without a zone, the cluster dates what it issues in UTC, and what it imports as written.
      if (zone != null || !day(here.date()).equals(dayIn(ZoneOffset.UTC, row.date()))) {
        compareField("date", day(here.date()), day(row.date()), differences);
      }
      compareField("state", here.state(), row.state(), differences);
      compareField("transaction", here.transaction(), row.transaction(), differences);
      if (!ids.key(here.corrects()).equals(ids.key(row.corrects()))) {
        compareField("corrects", here.corrects(), row.corrects(), differences);
      }
      hasState |= !row.state().isEmpty();
    }
    if (!hasState && !findings.layout().cancelledIf().isEmpty()) {
      compareField("state", here.state(), DocumentRow.ISSUED, differences);
    } else if (!hasState && here.state().equals(DocumentRow.CANCELLED)) {
      findings.warn(
          "the file gives no state for documents that are cancelled here, such as %s", here.id());
    }
    return differences;
  }

  /** What one side doesn't know contradicts nothing. The file's cells have lost their padding. */
  private void compareField(
      String field, String here, String inFile, List<FieldDifference> differences) {
    if (inFile.isEmpty() || inFile.equals(here) || inFile.equals(here.strip())) {
      return;
    }
    FieldDifference difference = new FieldDifference(field, here, inFile);
    if (here.isEmpty()) {
      findings.warn(
          "the file has values that the register lacks, such as %s '%s'; they are not compared",
          field, inFile);
    } else if (!differences.contains(difference)) {
      differences.add(difference);
    }
  }

  private String day(String date) {
    return dayIn(zone, date);
  }

  private static String dayIn(@Nullable ZoneId zone, String date) {
    return (zone != null && date.indexOf(':') >= 0)
        ? OffsetDateTime.parse(date).atZoneSameInstant(zone).toLocalDate().toString()
        : date.substring(0, Math.min(date.length(), DAY_LENGTH));
  }

  private Discrepancy discrepancy(
      String id,
      @Nullable Integer row,
      ComparedDocument fields,
      List<FieldDifference> differences) {
    return new Discrepancy(
        id,
        row,
        emptyToNull(fields.ref()),
        emptyToNull(fields.transaction()),
        emptyToNull(day(fields.date())),
        emptyToNull(fields.state()),
        differences);
  }

  ReconciliationReport report() {
    shared.warn(findings);
    if (matching + onlyHere.count() + onlyInFile.count() + differing.count() == 0) {
      findings.problem(
          RowProblem.Kind.NOTHING_COMPARED,
          0,
          "",
          "has no document in this selection, and neither has the register; check the namespace,"
              + " the period, the series and the dates");
    }
    return new ReconciliationReport(
        matching,
        onlyHere.kept(),
        onlyInFile.kept(),
        differing.kept(),
        onlyHere.count(),
        onlyInFile.count(),
        differing.count(),
        onlyHere.isTruncated() || onlyInFile.isTruncated() || differing.isTruncated(),
        findings.problems(),
        findings.skipped(),
        findings.warnings(),
        List.of(),
        findings.layout());
  }

  @Override
  public void close() throws IOException {
    onlyHere.close();
    onlyInFile.close();
    differing.close();
  }
}
