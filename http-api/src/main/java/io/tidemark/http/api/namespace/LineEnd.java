package io.tidemark.http.api.namespace;

import io.tidemark.http.json.LongAsString;
import io.tidemark.node.namespace.mark.MarkService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a number line ends.
 *
 * @param series the series, if each has its own counter
 * @param period the period, for a sequence that resets
 * @param lastId the last ID that counts as handed out; null if there is none. A `*` stands for an
 *     unknown series or date
 * @param highWaterMark the next value to be issued
 * @param nextId the ID of that value, if it were issued today; null if none is left
 */
public record LineEnd(
    @Nullable String series,
    @Nullable String period,
    @Nullable String lastId,
    @LongAsString long highWaterMark,
    @Nullable String nextId) {

  public static List<LineEnd> of(List<MarkService.LineEnd> lines) {
    return lines.stream()
        .map(line ->
            new LineEnd(
                line.series(), line.period(), line.lastId(), line.highWaterMark(), line.nextId()))
        .toList();
  }
}
