package io.tidemark.http.api.transaction;

import io.tidemark.http.api.Page;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of compensations.
 *
 * @param compensations the compensations
 * @param nextPageToken null on the last page
 */
public record CompensationPage(
    List<CompensationResponse> compensations, @Nullable String nextPageToken)
    implements Page<CompensationResponse> {
  @Override
  public List<CompensationResponse> items() {
    return compensations;
  }
}
