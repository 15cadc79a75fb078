package io.tidemark.http.api.namespace;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tidemark.http.json.LongAsString;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A high-water mark that was raised.
 *
 * @param name the namespace
 * @param period the period as given
 * @param series the series as given
 * @param from the previous high-water mark
 * @param to the new high-water mark
 * @param nextId the ID at the new mark, if it were issued today; null if none is left
 * @param dryRun whether the request was only checked
 * @param warnings signs of a mistyped series, and nodes or clients that may still issue lower
 *     values
 */
public record RaisedMark(
    String name,
    @JsonInclude(NON_NULL) @Nullable String period,
    @JsonInclude(NON_NULL) @Nullable String series,
    @LongAsString long from,
    @LongAsString long to,
    @Nullable String nextId,
    boolean dryRun,
    List<String> warnings) {}
