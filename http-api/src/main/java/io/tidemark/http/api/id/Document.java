package io.tidemark.http.api.id;

import io.tidemark.http.json.LongAsString;
import io.tidemark.node.service.Documents;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The number of a document.
 *
 * @param ref the document's reference
 * @param id the formatted number
 * @param value the sequence value
 * @param period the number's period; null if the sequence never resets
 * @param boundAt when the number was assigned
 */
public record Document(
    String ref, String id, @LongAsString long value, @Nullable String period, Instant boundAt) {

  /** Converts the node's result. */
  public static Document of(Documents.Document found) {
    return new Document(
        found.ref(), found.id(), found.value(), found.period().orElse(null), found.bound());
  }
}
