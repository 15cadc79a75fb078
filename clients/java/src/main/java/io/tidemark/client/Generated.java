package io.tidemark.client;

import java.util.List;

/**
 * The response to an {@link IdRequest}.
 *
 * @param ids at least one
 * @param cancelled whether the request's ref belongs to a document that was cancelled
 */
public record Generated(List<String> ids, boolean cancelled) {

  public Generated {
    ids = List.copyOf(ids);
  }

  /** Returns the first ID, which is the only one of a request with a ref. */
  public String id() {
    return ids.get(0);
  }

  static Generated read(JsonObject json) throws MalformedResponseException {
    for (String warning : json.texts("warnings")) {
      System.getLogger(Generated.class.getPackageName()).log(System.Logger.Level.WARNING, warning);
    }
    List<String> ids = json.texts("ids");
    return new Generated(
        ids.isEmpty() ? List.of(json.requiredText("id")) : ids,
        Document.State.of(json.text("state")) == Document.State.CANCELLED);
  }
}
