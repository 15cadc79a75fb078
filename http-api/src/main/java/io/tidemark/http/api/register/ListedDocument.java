package io.tidemark.http.api.register;

import static io.tidemark.http.json.ApiJson.emptyToNull;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.register.document.DocumentService;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the register of documents.
 *
 * @param id the formatted ID
 * @param ref the document's reference; null if it has none, or if it was erased
 * @param transaction the transaction that numbered the document
 * @param series null if the template has no series
 * @param period null unless the namespace is a sequence that resets
 * @param date the document date; by default, the day of issue in the rule's time zone. Null if it
 *     was imported without one
 * @param state whether the document was cancelled
 * @param issuedAt when the ID was assigned or imported
 * @param by the principal that requested the ID
 * @param reason why it was cancelled
 * @param cancelledAt when it was cancelled
 * @param cancelledBy the principal that cancelled it
 * @param corrects the ID of the document that this one corrects, as a credit note corrects an
 *     invoice
 * @param correctsNamespace the namespace of that document, if it is another one
 * @param correctedBy the IDs of the documents that correct this one, even cancelled ones
 * @param corrections the same documents, with their namespaces and states
 */
public record ListedDocument(
    String id,
    @Nullable String ref,
    @Nullable String transaction,
    @Nullable String series,
    @Nullable String period,
    @Nullable String date,
    @Schema(oneOf = DocumentService.State.class) String state,
    Instant issuedAt,
    @Nullable String by,
    @Nullable String reason,
    @Nullable Instant cancelledAt,
    @Nullable String cancelledBy,
    @Nullable String corrects,
    @Nullable String correctsNamespace,
    List<String> correctedBy,
    List<CorrectingDocument> corrections) {

  /** Converts the node's result. */
  public static ListedDocument of(DocumentService.Document document) {
    DocumentService.Cancellation cancellation = document.cancellation();
    DocumentService.Link corrects = document.corrects();
    return new ListedDocument(
        document.id(),
        emptyToNull(document.ref()),
        emptyToNull(document.transaction()),
        emptyToNull(document.series()),
        emptyToNull(document.period()),
        document.date() == null ? null : document.date().toString(),
        ApiNames.of(document.state()),
        document.issued(),
        emptyToNull(document.by()),
        cancellation == null ? null : emptyToNull(cancellation.reason()),
        cancellation == null ? null : cancellation.time(),
        cancellation == null ? null : emptyToNull(cancellation.by()),
        corrects == null ? null : corrects.id(),
        corrects == null || corrects.local() ? null : corrects.namespace().value(),
        document.correctedBy().stream().map(DocumentService.Correction::id).toList(),
        document.correctedBy().stream().map(CorrectingDocument::of).toList());
  }
}
