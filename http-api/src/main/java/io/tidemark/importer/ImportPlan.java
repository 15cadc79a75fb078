package io.tidemark.importer;

import io.tidemark.http.api.file.ImportPreview;
import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.api.register.ImportResult;
import io.tidemark.http.api.register.ImportResult.ImportedLine;
import io.tidemark.importer.document.DocumentFile;
import io.tidemark.importer.document.DocumentRow;
import io.tidemark.importer.document.FileFindings;
import io.tidemark.importer.document.FileOptions;
import io.tidemark.importer.document.IdFormat;
import io.tidemark.importer.document.SkipReason;
import io.tidemark.importer.table.FileContent;
import io.tidemark.importer.table.FileLimits;
import io.tidemark.importer.table.TableFile;
import io.tidemark.importer.table.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks all rows of a file, among themselves and against the register, and writes nothing. */
final class ImportPlan {

  /** A row is stray if it skips more numbers than this, and than ten per document in the file. */
  private static final int JUMP_MAX = 1_000;

  private static final int JUMP_PER_ROW_MAX = 10;

  /** The cluster imports ascending values without having to split skipped spans. */
  private static final Comparator<Checked> ASCENDING =
      Comparator.comparing((Checked checked) -> checked.place().line())
          .thenComparingLong(checked -> checked.place().value());

  private final RegisterAccess register;
  private final Namespace namespace;
  private final FileOptions options;
  private final FileImport.Listener listener;
  private final FileFindings findings = new FileFindings();
  private final ImportTotals totals = new ImportTotals();
  private final List<Checked> checked = new ArrayList<>();

  /** The rows that may belong to another journal. */
  private final Set<DocumentRow> foreign = new LinkedHashSet<>();

  /** The rows that repeat a number with other fields, as the payment of an invoice does. */
  private final Set<DocumentRow> contradicting = new HashSet<>();

  private ImportPreview preview = ImportPreview.EMPTY;
  private boolean onlyJumps;

  private record Checked(DocumentRow row, ImportResult.ImportedId place) {

    /** Shares equal strings, because a file's rows are all in memory at once. */
    static Checked of(DocumentRow row, ImportResult.ImportedId place) {
      String id = place.id().equals(row.id()) ? row.id() : place.id();
      return new Checked(
          row, new ImportResult.ImportedId(id, place.line().intern(), place.value()));
    }
  }

  ImportPlan(
      RegisterAccess register,
      Namespace namespace,
      FileOptions options,
      FileImport.Listener listener) {
    this.register = register;
    this.namespace = namespace;
    this.options = options;
    this.listener = listener;
  }

  /** Call this once, before the other methods. */
  FileFindings check(FileContent content, FileLimits limits) throws IOException {
    if (isHeld()) {
      findings.noteHold();
    }
    try (TableFile table = TableFile.open(content, options.encoding(), limits)) {
      IdFormat ids = IdFormat.of(namespace);
      DocumentFile file = DocumentFile.of(table, options, ids, limits, findings);
      List<DocumentRow> rows = ImportedRefs.check(merged(file, ids), file, options, findings);
      int done = 0;
      for (ImportBatch batch : ImportBatch.split(rows)) {
        checkBatch(batch);
        done += batch.rows().size();
        listener.checked(done, rows.size());
      }
      preview =
          Previews.of(
              rows,
              respelled()
                  .collect(Collectors.toMap(each -> each.row().row(), each -> each.place().id())));
      warnOfRespelledIds();
      warnOfMixedTypes(file, rows);
      checked.sort(ASCENDING);
      findRepeatedNumbers();
      findJumps(file, rows);
      warnOfReissuedNumbers(file);
      exclusion(file, rows).forEach(findings::suggest);
    } catch (UnreadableFileException e) {
      findings.problem(e);
    }
    return findings;
  }

  /** Returns the rows in the order in which to write them. */
  List<DocumentRow> rows() {
    return checked.stream().map(Checked::row).toList();
  }

  /** Frees the memory for another plan. */
  void discardRows() {
    checked.clear();
    foreign.clear();
    contradicting.clear();
  }

  ImportPreview preview() {
    return preview;
  }

  ImportTotals totals() {
    return totals;
  }

  /** Returns whether stray rows are the only problems. */
  boolean onlyJumps() {
    return onlyJumps;
  }

  /** Makes one row of the line items of each document. */
  private Collection<DocumentRow> merged(DocumentFile file, IdFormat ids) throws IOException {
    record Merged(DocumentRow row, RowTraits traits) {}
    Map<String, Merged> byId = new LinkedHashMap<>();
    SharedNumbers shared = new SharedNumbers();
    shared.read(
        file,
        findings,
        (row, traits) -> {
          String key = ids.key(row.id());
          Merged first = byId.putIfAbsent(key, new Merged(row, traits));
          if (first == null) {
            shared.addFirst();
          } else if (checkAgreement(first.row(), row)) {
            findings.skip(row.row(), SkipReason.LINE_ITEM);
            shared.addRepetition(row.id(), first.row().row(), first.traits(), row.row(), traits);
            byId.put(key, new Merged(first.row().completedBy(row), first.traits()));
          }
        });
    shared.warn(findings);
    return byId.values().stream().map(Merged::row).toList();
  }

  /** Returns whether two rows can be one document, and records a problem if not. */
  private boolean checkAgreement(DocumentRow first, DocumentRow later) {
    Optional<String> column = first.contradiction(later);
    if (column.isPresent()) {
      contradicting.add(later);
      findings.problem(
          RowProblem.Kind.REPEATED_NUMBER,
          later.row(),
          later.id(),
          "has the same number as %s in row %d, but another %s; correct or remove one"
              .formatted(first.id(), first.row(), column.get()));
    }
    return column.isEmpty();
  }

  /** The types to keep are alternatives, so they must be chosen for all unwanted rows at once. */
  private List<SuggestedOption> exclusion(DocumentFile file, List<DocumentRow> rows) {
    if (!contradicting.isEmpty() && contradicting.stream().noneMatch(DocumentRow::isCancelled)) {
      Set<DocumentRow> unwanted = new HashSet<>(foreign);
      unwanted.addAll(contradicting);
      List<SuggestedOption> byType = new ForeignRows(file, rows, unwanted).exclusionByType();
      if (!byType.isEmpty()) {
        return byType;
      }
    }
    return foreign.isEmpty() ? List.of() : new ForeignRows(file, rows, foreign).exclusion();
  }

  /** A refused batch is sent again without its faulty rows, to learn about the others. */
  private void checkBatch(ImportBatch whole) {
    for (ImportBatch batch = whole; !batch.rows().isEmpty(); ) {
      switch (register.importBatch(batch.request(true, options))) {
        case RegisterAccess.Accepted(ImportResult result) -> {
          totals.add(result);
          result.warnings().forEach(findings::passOn);
          for (int i = 0; i < batch.rows().size(); i++) {
            checked.add(Checked.of(batch.rows().get(i), result.documents().get(i)));
          }
          return;
        }
        case RegisterAccess.Refused refusal -> {
          List<ImportBatch.RowFault> faults = batch.faults(refusal);
          faults.forEach(this::report);
          if (options.overwrites()
              && faults.stream().anyMatch(fault -> fault.detail().startsWith("date "))) {
            return; // Without those rows, their neighbours would seem out of order too.
          }
          batch = batch.without(faults);
        }
      }
    }
  }

  private void report(ImportBatch.RowFault fault) {
    DocumentRow row = fault.row();
    switch (fault.code()) {
      case FOREIGN_ID -> {
        findings.problem(RowProblem.Kind.FOREIGN_ID, row.row(), row.id(), fault.detail());
        foreign.add(row);
      }
      case NEEDS_OVERWRITE -> {
        String detail = fault.detail().replace("with overwrite", "with --overwrite");
        findings.problem(RowProblem.Kind.NEEDS_OVERWRITE, row.row(), row.id(), detail);
        findings.suggest(
            SuggestedOption.of(
                "overwrite",
                "true",
                "assumes that the file is right, and replaces recorded dates and cancellations"));
      }
      case NEEDS_UPDATE -> {
        String detail = fault.detail().replace("with update", "with --update");
        findings.problem(RowProblem.Kind.NEEDS_UPDATE, row.row(), row.id(), detail);
        findings.suggest(
            SuggestedOption.of(
                "update", "true", "cancels and completes the recorded documents as the file says"));
      }
      case INVALID_ROW -> findings.problem(row.row(), row.id(), fault.detail());
    }
  }

  private Stream<Checked> respelled() {
    return checked.stream().filter(each -> !each.row().id().equals(each.place().id()));
  }

  private void warnOfRespelledIds() {
    List<Checked> respelled = respelled().toList();
    if (!respelled.isEmpty()) {
      Checked first = respelled.getFirst();
      findings.warn(
          "IDs that the template spells differently: %d, such as %s for '%s' in row %d",
          respelled.size(), first.place().id(), first.row().id(), first.row().row());
    }
  }

  private void warnOfMixedTypes(DocumentFile file, List<DocumentRow> rows) {
    List<String> types =
        rows.stream()
            .map(DocumentRow::type)
            .filter(type -> !type.isEmpty())
            .collect(Collectors.groupingBy(type -> type, LinkedHashMap::new, Collectors.counting()))
            .entrySet()
            .stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(20)
            .map(Map.Entry::getKey)
            .toList();
    if (types.size() > 1) {
      findings.warn(
          "the column '%s' has several values (%s); unless all are numbered here, choose with"
              + " --where",
          file.typeHeading(), String.join(", ", types));
    }
  }

  /** The source of the file may have handed out numbers that never became documents. */
  private void warnOfReissuedNumbers(DocumentFile file) {
    if (!totals.hasNewDocuments()) {
      return;
    }
    boolean held = isHeld();
    if (IdFormat.isOpaque(namespace) && !held) {
      findings.warn(
          "each {opaque} sequence has its own order, so IDs from another cluster, tenant, namespace"
              + " or system use up most of this one, and those that the file lacks can be issued"
              + " again; for new IDs, use a template with another prefix or width");
    } else if (file.isExport()) {
      for (Checked each : checked.reversed()) {
        ImportedLine line = totals.line(each.place().line());
        if (line != null
            && line.nextId() != null
            && each.place().value() == line.to() - line.step()) {
          findings.warn(
              "an export lacks the numbers of voided, expired and open transactions, so any after"
                  + " %s would be issued again; %s after the last number that was handed out in"
                  + " each period and series",
              each.place().id(),
              held ? "resume" : "check the gap report of its source, and continue");
          return;
        }
      }
    }
  }

  private void findRepeatedNumbers() {
    for (int i = 1; i < checked.size(); i++) {
      if (ASCENDING.compare(checked.get(i - 1), checked.get(i)) == 0) {
        DocumentRow before = checked.get(i - 1).row();
        DocumentRow row = checked.get(i).row();
        findings.problem(
            RowProblem.Kind.REPEATED_NUMBER,
            row.row(),
            row.id(),
            "has the same number as %s in row %d; correct or remove one"
                .formatted(before.id(), before.row()));
      }
    }
  }

  private void findJumps(DocumentFile file, List<DocumentRow> rows) {
    boolean wasSound = !findings.hasProblems();
    long jumpMax = Math.max(JUMP_MAX, (long) JUMP_PER_ROW_MAX * rows.size());
    Set<DocumentRow> strays = new LinkedHashSet<>();
    checked.stream()
        .collect(Collectors.groupingBy(each -> each.place().line()))
        .forEach((name, ascending) -> {
          ImportedLine line = totals.line(name);
          if (line != null) {
            strays(line, ascending, jumpMax).forEach(stray -> strays.add(stray.row()));
          }
        });
    if (strays.isEmpty()) {
      return;
    }
    onlyJumps = wasSound;
    // The numbers of an export were issued, and most rows of a file are no accident.
    if (file.isExport()
        || (strays.size() * 2 > rows.size()
            && new ForeignRows(file, rows, strays).exclusionByType().isEmpty())) {
      findings.suggest(
          SuggestedOption.of(
              "allow_jump", "true", "moves the counter past the skipped numbers for good"));
    } else {
      foreign.addAll(strays);
    }
  }

  /** Reports the first jump of a line, and returns the rows beyond it. */
  private List<Checked> strays(ImportedLine line, List<Checked> ascending, long jumpMax) {
    String next =
        line.nextId() == null ? "no ID would be left" : "the next ID would be " + line.nextId();
    long last = line.from() - line.step();
    for (int i = 0; i < ascending.size() && !options.allowsJump(); i++) {
      DocumentRow row = ascending.get(i).row();
      long value = ascending.get(i).place().value();
      long skipped = (value - line.step() - last) / line.step();
      if (skipped > jumpMax && i == 0 && ascending.size() > 1 && isUnused(line)) {
        // The old system's numbers may begin anywhere.
        findings.warn("the %d numbers before %s are not in the file", skipped, row.id());
      } else if (skipped > jumpMax) {
        findings.problem(
            RowProblem.Kind.JUMP,
            row.row(),
            row.id(),
            "would skip %d numbers for good, and %s; leave it out with --where, or pass --allow-jump if it is right"
                .formatted(skipped, next));
        return ascending.subList(i, ascending.size());
      }
      last = Math.max(last, value);
    }
    if (line.continued() && line.to() > line.from()) {
      DocumentRow highest = ascending.getLast().row();
      findings.warn(
          "%s in row %d is past the last number that 'namespace continue' was given",
          highest.id(), highest.row());
    }
    return List.of();
  }

  private boolean isHeld() {
    return namespace.mark() != null && Boolean.TRUE.equals(namespace.mark().held());
  }

  private boolean isUnused(ImportedLine line) {
    return namespace.sequence() != null
        && Objects.equals(namespace.sequence().start(), line.from());
  }
}
