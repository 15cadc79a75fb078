package io.tidemark.http.api.namespace;

import io.tidemark.http.json.LongAsString;
import io.tidemark.node.imports.ImportService;
import java.util.List;

/**
 * The result of an import.
 *
 * @param imported the number of new documents; in a dry run, how many would be new
 * @param unchanged the number of documents that were already recorded
 * @param dryRun whether the documents were only checked
 * @param documents how each ID was read, in the order of the request
 */
public record ImportResult(
    int imported, int unchanged, boolean dryRun, List<ImportedId> documents) {

  /**
   * The number that an imported ID stands for.
   *
   * @param id as the template prints it
   * @param line the counter: its series, if it has one to itself, and its period
   * @param value the value of that counter
   */
  public record ImportedId(String id, String line, @LongAsString long value) {}

  /** Converts the node's result. */
  public static ImportResult of(ImportService.Imported result, boolean dryRun) {
    return new ImportResult(
        result.imported(),
        result.places().size() - result.imported(),
        dryRun,
        result.places().stream()
            .map(place -> new ImportedId(place.id(), place.line(), place.value()))
            .toList());
  }
}
