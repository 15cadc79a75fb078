package io.tidemark.http.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** One page of a list. */
public interface Page<T> {

  /** Returns the items of this page. */
  List<T> items();

  /** Returns the token that requests the next page; null on the last page. */
  default @Nullable String nextPageToken() {
    return null;
  }
}
