package io.tidemark.http.api.id;

import static io.tidemark.http.json.ApiJson.emptyToNull;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.document.DocumentService;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the register of documents.
 *
 * @param id the formatted ID
 * @param ref the document's reference; null if it has none, or if it was erased
 * @param transaction the transaction that numbered the document
 * @param series null if the template has no series
 * @param period null unless the namespace is a sequence that resets
 * @param date the document date; by default, the day of issue in the rule's time zone
 * @param state whether the document was cancelled
 * @param issuedAt when the ID was assigned or imported
 * @param by the principal that requested the ID
 */
public record ListedDocument(
    String id,
    @Nullable String ref,
    @Nullable String transaction,
    @Nullable String series,
    @Nullable String period,
    String date,
    @Schema(oneOf = DocumentService.State.class) String state,
    Instant issuedAt,
    @Nullable String by) {

  static ListedDocument of(DocumentService.Document document) {
    return new ListedDocument(
        document.id(),
        emptyToNull(document.ref()),
        emptyToNull(document.transaction()),
        emptyToNull(document.series()),
        emptyToNull(document.period()),
        document.date().toString(),
        ApiNames.of(document.state()),
        document.issued(),
        emptyToNull(document.by()));
  }
}
