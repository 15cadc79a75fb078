package io.tidemark.http.api.access;

import io.tidemark.http.api.Page;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of API keys.
 *
 * @param keys sorted by id
 * @param nextPageToken null on the last page
 */
public record KeyPage(List<Key> keys, @Nullable String nextPageToken) implements Page<Key> {
  @Override
  public List<Key> items() {
    return keys;
  }
}
