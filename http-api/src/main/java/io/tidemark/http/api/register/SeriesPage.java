package io.tidemark.http.api.register;

import io.tidemark.http.api.Page;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.register.line.LineService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of the series of a namespace.
 *
 * @param series the series that have been used; each page is sorted by name
 * @param nextPageToken null on the last page
 */
public record SeriesPage(List<ListedSeries> series, @Nullable String nextPageToken)
    implements Page<SeriesPage.ListedSeries> {

  /**
   * A series. If all series share one counter, it has only its name.
   *
   * @param series the name
   * @param period its latest period, which the other fields describe; null if it never resets
   * @param lastId the last ID that was reserved or skipped
   * @param nextId the next ID; null if none is left
   * @param highWaterMark the value of the next ID
   */
  public record ListedSeries(
      String series,
      @Nullable String period,
      @Nullable String lastId,
      @Nullable String nextId,
      @LongAsString @Nullable Long highWaterMark) {

    /** Converts the node's result. */
    static ListedSeries of(LineService.UsedSeries series) {
      return series
          .latest()
          .map(end ->
              new ListedSeries(
                  series.name(), end.period(), end.lastId(), end.nextId(), end.highWaterMark()))
          .orElseGet(() -> new ListedSeries(series.name(), null, null, null, null));
    }
  }

  /** Converts the node's result. */
  public static SeriesPage of(io.tidemark.node.register.line.Page<LineService.UsedSeries> page) {
    return new SeriesPage(
        page.items().stream().map(ListedSeries::of).toList(), page.nextPageToken().orElse(null));
  }

  @Override
  public List<ListedSeries> items() {
    return series;
  }
}
