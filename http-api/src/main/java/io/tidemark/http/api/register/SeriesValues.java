package io.tidemark.http.api.register;

import io.tidemark.http.json.LongAsString;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Where unprinted series stand.
 *
 * @param series in the order of the request
 */
public record SeriesValues(List<SeriesValue> series) {

  /**
   * Where one series stands.
   *
   * @param name the series
   * @param last the last number that it has issued or skipped; null if it is unused or deleted
   */
  public record SeriesValue(String name, @LongAsString @Nullable Long last) {}

  /** Pairs names with their last values. */
  public static SeriesValues of(List<String> names, List<OptionalLong> lasts) {
    return new SeriesValues(
        IntStream.range(0, names.size())
            .mapToObj(i ->
                new SeriesValue(
                    names.get(i), lasts.get(i).isPresent() ? lasts.get(i).getAsLong() : null))
            .toList());
  }
}
