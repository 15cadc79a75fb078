package io.tidemark.http.api.namespace;

import io.tidemark.http.api.Page;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of namespaces.
 *
 * @param namespaces sorted by name
 * @param nextPageToken null on the last page
 */
public record NamespacePage(List<Namespace> namespaces, @Nullable String nextPageToken)
    implements Page<Namespace> {

  @Override
  public List<Namespace> items() {
    return namespaces;
  }
}
