package io.tidemark.http.api.register;

import io.tidemark.http.api.Page;
import io.tidemark.node.register.document.DocumentService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of a namespace's documents.
 *
 * @param documents in the requested order; can be empty before the last page
 * @param nextPageToken null on the last page
 */
public record DocumentPage(List<ListedDocument> documents, @Nullable String nextPageToken)
    implements Page<ListedDocument> {

  /** Converts the node's result. */
  public static DocumentPage of(DocumentService.Page page) {
    return new DocumentPage(
        page.documents().stream().map(ListedDocument::of).toList(),
        page.nextPageToken().orElse(null));
  }

  @Override
  public List<ListedDocument> items() {
    return documents;
  }
}
