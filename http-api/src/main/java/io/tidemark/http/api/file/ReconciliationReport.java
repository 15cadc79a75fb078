package io.tidemark.http.api.file;

import java.util.Collection;
import java.util.List;

/**
 * The result of comparing a file with the register.
 *
 * @param matching the number of documents on which both agree
 * @param onlyHere the documents that the file lacks
 * @param onlyInFile the documents that the register lacks
 * @param differing the documents that both have, with different fields
 * @param onlyHereCount the full length of {@code only_here}
 * @param onlyInFileCount the full length of {@code only_in_file}
 * @param differingCount the full length of {@code differing}
 * @param truncated whether a list was cut off after 1,000 documents, which the CLI never does
 * @param problems if there are any, nothing was compared
 * @param skipped the rows that are not documents
 * @param warnings what the user should check
 * @param suggestedOptions together they solve all problems; empty if the file must be corrected. A
 *     choice of the sheet or of the IDs' column comes alone, and other questions may follow
 * @param file how the file was read
 */
public record ReconciliationReport(
    long matching,
    Collection<Discrepancy> onlyHere,
    Collection<Discrepancy> onlyInFile,
    Collection<Discrepancy> differing,
    long onlyHereCount,
    long onlyInFileCount,
    long differingCount,
    boolean truncated,
    List<RowProblem> problems,
    List<SkippedRows> skipped,
    List<String> warnings,
    List<SuggestedOption> suggestedOptions,
    FileLayout file) {}
