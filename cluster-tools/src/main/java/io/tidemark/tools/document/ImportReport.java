package io.tidemark.tools.document;

import io.tidemark.http.file.document.RowProblem;
import java.util.List;

/**
 * The result of an import, as printed in JSON.
 *
 * @param imported the number of new documents; in a dry run, how many would be new
 * @param unchanged the number of documents that were already recorded
 * @param problems if there are any, nothing was written
 */
record ImportReport(int imported, int unchanged, boolean dryRun, List<RowProblem> problems) {}
