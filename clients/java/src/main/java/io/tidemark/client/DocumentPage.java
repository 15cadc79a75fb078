package io.tidemark.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A page of documents, in the order of issue. It can be empty and still have a successor.
 *
 * @param nextPageToken empty on the last page
 */
public record DocumentPage(List<Document> documents, Optional<String> nextPageToken) {

  public DocumentPage {
    documents = List.copyOf(documents);
  }

  static DocumentPage read(JsonObject json) throws MalformedResponseException {
    List<Document> documents = new ArrayList<>();
    for (JsonObject document : json.objects("documents")) {
      documents.add(Document.read(document));
    }
    return new DocumentPage(documents, json.optionalText("next_page_token"));
  }
}
