package io.tidemark.http.api.register;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.register.document.DocumentService;
import java.time.Instant;
import java.util.List;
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
 * @param date the document date; by default, the day of issue in the rule's time zone. Null if it
 *     was imported without one
 * @param reason why it was cancelled
 * @param cancelledAt when it was cancelled
 * @param cancelledBy the principal that cancelled it
 * @param corrects the ID of the document that this one corrects, as a credit note corrects an
 *     invoice
 * @param correctsNamespace the namespace of that document, if it is another one
 * @param correctedBy the IDs of the documents that correct this one, even cancelled ones
 * @param corrections the same documents, with their namespaces and states
 */
public record Document(
    String ref,
    String id,
    @LongAsString @Nullable Long value,
    @Nullable String period,
    Instant boundAt,
    @Schema(oneOf = DocumentService.State.class) String state,
    @Nullable String series,
    @Nullable String date,
    @Nullable String reason,
    @Nullable Instant cancelledAt,
    @Nullable String cancelledBy,
    @Nullable String corrects,
    @Nullable String correctsNamespace,
    List<String> correctedBy,
    List<CorrectingDocument> corrections) {

  /** Converts the node's result. */
  public static Document of(DocumentService.Document found) {
    ListedDocument listed = ListedDocument.of(found);
    return new Document(
        found.ref(),
        found.id(),
        found.value().isPresent() ? found.value().getAsLong() : null,
        listed.period(),
        listed.issuedAt(),
        listed.state(),
        listed.series(),
        listed.date(),
        listed.reason(),
        listed.cancelledAt(),
        listed.cancelledBy(),
        listed.corrects(),
        listed.correctsNamespace(),
        listed.correctedBy(),
        listed.corrections());
  }
}
