package io.tidemark.importer.reconcile;

import io.tidemark.http.api.file.ReconciliationReport;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.importer.Advice;
import io.tidemark.importer.RegisterAccess;
import io.tidemark.importer.SharedNumbers;
import io.tidemark.importer.document.DocumentFile;
import io.tidemark.importer.document.FileFindings;
import io.tidemark.importer.document.FileOptions;
import io.tidemark.importer.document.IdFormat;
import io.tidemark.importer.document.SkipReason;
import io.tidemark.importer.table.FileContent;
import io.tidemark.importer.table.FileLimits;
import io.tidemark.importer.table.TableFile;
import io.tidemark.importer.table.UnreadableFileException;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Compares one file with a register. The register is always streamed. If the file's rows don't fit
 * into memory, both sides are split into ranges of IDs that do (a Grace hash join).
 */
public final class Reconciliation implements Closeable {

  private static final int SAMPLED_KEYS_MAX = 10_000;

  private final RegisterAccess register;
  private final FileContent content;
  private final FileLimits limits;
  private final Capacity capacity;
  private final List<Closeable> temporary = new ArrayList<>();

  /** A uniform sample of the file's keys, from which the ranges are chosen. */
  private final List<String> sample = new ArrayList<>();

  private final SplittableRandom random = new SplittableRandom(0);

  /**
   * How much a reconciliation holds.
   *
   * @param rowsInMemoryMax a longer file goes through temporary files
   * @param listedMax the length of each list in the report
   */
  public record Capacity(int rowsInMemoryMax, int listedMax) {
    static final int LISTED_IN_MEMORY_MAX = 1_000;

    /** Lists everything, and uses temporary files as needed. */
    public static final Capacity WITH_DISK = new Capacity(25_000, Integer.MAX_VALUE);

    /** Writes nothing to disk. The file's limits must bound its rows. */
    public static final Capacity IN_MEMORY = new Capacity(Integer.MAX_VALUE, LISTED_IN_MEMORY_MAX);
  }

  public Reconciliation(
      RegisterAccess register, FileContent content, FileLimits limits, Capacity capacity) {
    this.register = register;
    this.content = content;
    this.limits = limits;
    this.capacity = capacity;
  }

  /**
   * Call this once. The report's lists can be read until {@link #close}, or for ever if they are in
   * memory.
   */
  public ReconciliationReport run(FileOptions options, ComparedRange range) throws IOException {
    Namespace namespace = register.namespace();
    IdFormat ids = IdFormat.of(namespace);
    Spool<ComparedDocument> rows = spool(capacity.rowsInMemoryMax());
    SharedNumbers shared = new SharedNumbers();
    FileFindings findings = read(options, ids, range, shared, row -> add(row, rows));
    if (findings.hasProblems()) {
      Advice advice =
          Advice.find(
              findings, options, other -> read(other, ids, range, new SharedNumbers(), _ -> {}));
      return new ReconciliationReport(
          0,
          List.of(),
          List.of(),
          List.of(),
          0,
          0,
          0,
          false,
          advice.problems(),
          findings.skipped(),
          findings.warnings(),
          advice.options(),
          findings.layout());
    }
    Comparison comparison = new Comparison(namespace, range, capacity, shared, findings);
    temporary.add(comparison);
    Consumer<Consumer<ComparedDocument>> documents =
        each ->
            register.list(
                range.period(),
                range.series(),
                document -> each.accept(ComparedDocument.of(document, ids)));
    if (rows.size() <= capacity.rowsInMemoryMax()) {
      comparison.compare(rows, documents);
    } else {
      compareInParts(comparison, rows, documents);
    }
    return comparison.report();
  }

  private FileFindings read(
      FileOptions options,
      IdFormat ids,
      ComparedRange range,
      SharedNumbers shared,
      Consumer<ComparedDocument> rows)
      throws IOException {
    FileFindings findings = FileFindings.ofComparison();
    try (TableFile table = TableFile.open(content, options.encoding(), limits)) {
      shared.read(
          DocumentFile.of(table, options, ids, limits, findings),
          findings,
          (row, traits) -> {
            if (range.mayHave(row.id(), ids)) {
              rows.accept(ComparedDocument.of(row, traits, ids));
            } else {
              findings.skip(row.row(), SkipReason.OUT_OF_RANGE);
            }
          });
    } catch (UnreadableFileException e) {
      findings.problem(e);
    }
    return findings;
  }

  private void add(ComparedDocument row, Spool<ComparedDocument> rows) {
    rows.add(row);
    int slot = random.nextInt(rows.size());
    if (sample.size() < SAMPLED_KEYS_MAX) {
      sample.add(row.key());
    } else if (slot < SAMPLED_KEYS_MAX) {
      sample.set(slot, row.key());
    }
  }

  private void compareInParts(
      Comparison comparison,
      Spool<ComparedDocument> rows,
      Consumer<Consumer<ComparedDocument>> documents)
      throws IOException {
    int parts = Math.ceilDiv(rows.size(), capacity.rowsInMemoryMax());
    sample.sort(ComparedDocument.KEY_ORDER);
    List<String> borders =
        IntStream.range(1, parts)
            .mapToObj(i -> sample.get(i * sample.size() / parts))
            .distinct()
            .toList();
    List<Spool<ComparedDocument>> inFile = split(rows::forEach, borders);
    rows.close();
    List<Spool<ComparedDocument>> here = split(documents, borders);
    for (int i = 0; i < inFile.size(); i++) {
      comparison.compare(inFile.get(i), here.get(i)::forEach);
      inFile.get(i).close();
      here.get(i).close();
    }
  }

  private List<Spool<ComparedDocument>> split(
      Consumer<Consumer<ComparedDocument>> source, List<String> borders) {
    List<Spool<ComparedDocument>> parts =
        IntStream.rangeClosed(0, borders.size()).mapToObj(_ -> spool(0)).toList();
    source.accept(document -> {
      int found = Collections.binarySearch(borders, document.key(), ComparedDocument.KEY_ORDER);
      parts.get(found < 0 ? -found - 1 : found).add(document);
    });
    return parts;
  }

  private Spool<ComparedDocument> spool(int heldMax) {
    Spool<ComparedDocument> spool = new Spool<>(ComparedDocument.CODEC, heldMax);
    temporary.add(spool);
    return spool;
  }

  /** Deletes the temporary files. */
  @Override
  public void close() throws IOException {
    for (Closeable each : temporary) {
      each.close();
    }
  }
}
