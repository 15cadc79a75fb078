package io.tidemark.http.api.definition;

import io.tidemark.http.api.Page;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of definitions.
 *
 * @param definitions the first page has all tenants and token issuers. A page can be empty without
 *     being the last
 * @param nextPageToken null on the last page
 */
public record DefinitionPage(List<Definition> definitions, @Nullable String nextPageToken)
    implements Page<Definition> {

  @Override
  public List<Definition> items() {
    return definitions;
  }
}
