package io.tidemark.http.api.register;

import static io.tidemark.http.json.ApiJson.emptyToNull;

import io.tidemark.http.json.LongAsString;
import io.tidemark.node.register.imports.ImportService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of an import.
 *
 * @param imported the number of new documents; in a dry run, how many would be new
 * @param updated the number of recorded documents that changed; in a dry run, how many would
 * @param unchanged the number of documents that were already recorded, and stay as they are
 * @param updatable how many more documents an update would change
 * @param dryRun whether the documents were only checked
 * @param documents how each ID was read, in the order of the request
 * @param lines the counters of the documents
 * @param warnings what was accepted, but may be a mistake
 */
public record ImportResult(
    int imported,
    int updated,
    int unchanged,
    int updatable,
    boolean dryRun,
    List<ImportedId> documents,
    List<ImportedLine> lines,
    List<String> warnings) {

  /**
   * The number that an imported ID stands for.
   *
   * @param id as the template prints it
   * @param line the counter: its series, if it has one to itself, and its period
   * @param value the value of that counter
   */
  public record ImportedId(String id, String line, @LongAsString long value) {}

  /**
   * What an import does to a counter.
   *
   * @param line as in {@code documents}
   * @param series null unless each series has its own counter
   * @param period null if the sequence never resets
   * @param step the distance between two values
   * @param from the next value before the import
   * @param to the next value after it
   * @param nextId the ID of that value, if it were issued today; null if the counter is exhausted
   * @param continued whether continuing after an ID had set the counter to {@code from}
   */
  public record ImportedLine(
      String line,
      @Nullable String series,
      @Nullable String period,
      @LongAsString long step,
      @LongAsString long from,
      @LongAsString long to,
      @Nullable String nextId,
      boolean continued) {

    private static ImportedLine of(ImportService.Line line) {
      return new ImportedLine(
          line.name(),
          emptyToNull(line.series()),
          emptyToNull(line.period()),
          line.step(),
          line.from(),
          line.to(),
          line.nextId(),
          line.continued());
    }
  }

  /** Converts the node's result. */
  public static ImportResult of(ImportService.Imported result, boolean dryRun) {
    return new ImportResult(
        result.imported(),
        result.updated(),
        result.places().size() - result.imported() - result.updated(),
        result.updatable(),
        dryRun,
        result.places().stream()
            .map(place -> new ImportedId(place.id(), place.line(), place.value()))
            .toList(),
        result.lines().stream().map(ImportedLine::of).toList(),
        result.warnings());
  }
}
