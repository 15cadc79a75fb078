package io.tidemark.importer;

import io.tidemark.http.api.file.FileImportReport;
import io.tidemark.http.api.file.ImportPreview;
import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.api.register.ImportResult;
import io.tidemark.importer.document.DocumentRow;
import io.tidemark.importer.document.FileFindings;
import io.tidemark.importer.document.FileOptions;
import io.tidemark.importer.table.FileContent;
import io.tidemark.importer.table.FileLimits;
import java.io.IOException;
import java.util.List;

/** Checks all rows of one file, and imports them if none has a problem. */
public final class FileImport {

  private final RegisterAccess register;
  private final FileContent content;
  private final FileLimits limits;
  private final Listener listener;

  /** Follows an import, on its thread. */
  public interface Listener {
    Listener NONE = new Listener() {};

    default void checked(int done, int total) {}

    /** Called before the first batch and after each one. */
    default void written(int done, int total) {}

    /** Returns whether to go on although rows skip many numbers. Nothing else is wrong. */
    default boolean confirmsJumps(List<RowProblem> jumps, ImportPreview preview) {
      return false;
    }
  }

  /** The register changed between the check and a write. Earlier batches are imported. */
  public static final class LateConflictException extends Exception {
    private static final long serialVersionUID = 1;

    private LateConflictException(ImportBatch.RowFault fault) {
      super(
          "the cluster refused rows after the check, such as row %d (%s): %s"
              .formatted(fault.row().row(), fault.row().id(), fault.detail()));
    }
  }

  public FileImport(
      RegisterAccess register, FileContent content, FileLimits limits, Listener listener) {
    this.register = register;
    this.content = content;
    this.limits = limits;
    this.listener = listener;
  }

  /** Imports the file, or reports its problems with the options that solve them. */
  public FileImportReport run(FileOptions options, boolean dryRun)
      throws IOException, LateConflictException {
    Namespace namespace = register.namespace();
    ImportPlan plan = new ImportPlan(register, namespace, options, listener);
    FileFindings findings = plan.check(content, limits);
    if (!findings.hasProblems()
        || (plan.onlyJumps() && listener.confirmsJumps(findings.problems(), plan.preview()))) {
      return (dryRun ? plan.totals() : write(plan.rows(), options))
          .report(dryRun, plan.preview(), findings);
    }
    plan.discardRows();
    Advice advice =
        Advice.find(
            findings,
            options,
            other ->
                new ImportPlan(register, namespace, other, Listener.NONE).check(content, limits));
    return new FileImportReport(
        0,
        0,
        dryRun,
        advice.problems(),
        0,
        0,
        0,
        List.of(),
        findings.skipped(),
        findings.warnings(),
        advice.options(),
        findings.layout(),
        plan.preview());
  }

  private ImportTotals write(List<DocumentRow> rows, FileOptions options)
      throws LateConflictException {
    ImportTotals totals = new ImportTotals();
    int done = 0;
    listener.written(done, rows.size());
    for (ImportBatch batch : ImportBatch.split(rows)) {
      switch (register.importBatch(batch.request(false, options))) {
        case RegisterAccess.Accepted(ImportResult result) -> totals.add(result);
        case RegisterAccess.Refused refusal ->
            throw new LateConflictException(batch.faults(refusal).getFirst());
      }
      done += batch.rows().size();
      listener.written(done, rows.size());
    }
    return totals;
  }
}
