package io.tidemark.http.api.file;

import io.tidemark.http.api.register.ImportResult;
import java.util.List;

/**
 * The result of importing a file. A dry run reports what would happen.
 *
 * @param imported the number of new documents
 * @param unchanged the number of documents that were already recorded, and stay as they are
 * @param dryRun whether the file was only checked
 * @param problems if there are any, nothing was written
 * @param updated the number of recorded documents that were cancelled or completed
 * @param updatable the number of unchanged documents that an update would change
 * @param cancelled how many of the file's documents it marks as cancelled
 * @param lines the counters of the file's documents, each with its next ID
 * @param skipped the rows that are not documents
 * @param warnings what the user should check
 * @param suggestedOptions together they solve all problems; empty if the file must be corrected. A
 *     choice of the sheet or of the IDs' column comes alone, and other questions may follow
 * @param file how the file was read
 * @param preview what was read from it
 */
public record FileImportReport(
    int imported,
    int unchanged,
    boolean dryRun,
    List<RowProblem> problems,
    int updated,
    int updatable,
    int cancelled,
    List<ImportResult.ImportedLine> lines,
    List<SkippedRows> skipped,
    List<String> warnings,
    List<SuggestedOption> suggestedOptions,
    FileLayout file,
    ImportPreview preview) {}
