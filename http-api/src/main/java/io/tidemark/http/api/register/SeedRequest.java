package io.tidemark.http.api.register;

import io.tidemark.http.json.LongAsString;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The numbers after which unprinted series continue.
 *
 * @param series 1 to 1,000 series, each named once
 * @param ifAbsent whether existing series are left as they are
 */
public record SeedRequest(
    @NotNull(message = "is required: an array of names and last numbers") List<SeriesSeed> series,
    @Nullable Boolean ifAbsent) {

  /**
   * One series.
   *
   * @param name the series
   * @param last the last number that was issued elsewhere
   */
  public record SeriesSeed(@NotNull String name, @NotNull @LongAsString Long last) {}
}
