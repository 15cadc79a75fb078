package io.tidemark.http.api.id;

import static io.tidemark.http.json.ApiJson.emptyToNull;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.document.DocumentService;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The document of a ref.
 *
 * @param ref the document's reference
 * @param id the formatted ID
 * @param value the sequence value; null for other kinds of ID
 * @param period the number's period; null if the sequence never resets
 * @param boundAt when the ID was assigned
 * @param state whether the document was cancelled
 * @param series null if the template has no series
 * @param date the document date; by default, the day of issue in the rule's time zone
 */
public record Document(
    String ref,
    String id,
    @LongAsString @Nullable Long value,
    @Nullable String period,
    Instant boundAt,
    @Schema(oneOf = DocumentService.State.class) String state,
    @Nullable String series,
    String date) {

  /** Converts the node's result. */
  public static Document of(DocumentService.Document found) {
    return new Document(
        found.ref(),
        found.id(),
        found.value().isPresent() ? found.value().getAsLong() : null,
        emptyToNull(found.period()),
        found.issued(),
        ApiNames.of(found.state()),
        emptyToNull(found.series()),
        found.date().toString());
  }
}
