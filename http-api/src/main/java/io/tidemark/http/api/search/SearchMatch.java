package io.tidemark.http.api.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.cluster.LoggedRequest;
import io.tidemark.http.api.id.Document;
import io.tidemark.http.api.id.IdReading;
import io.tidemark.http.api.transaction.Transaction;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.decode.Reading;
import io.tidemark.node.search.SearchService.Match;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a searched text stands for.
 *
 * @param type what it is
 * @param namespace the namespace of an ID or a document, if it is known
 * @param by the principal that issued the document or caused the request, or that last changed the
 *     transaction
 * @param reading what an ID, or the ID of a document, contains
 * @param document the document; its ref is empty if it was erased, or if a transaction numbered it
 * @param transaction the transaction
 * @param request the request, if this node still has it and the caller has the permission operate
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SearchMatch(
    @Schema(oneOf = MatchType.class) String type,
    @Nullable String namespace,
    @Nullable String by,
    @Nullable IdReading reading,
    @Nullable Document document,
    @Nullable Transaction transaction,
    @Nullable LoggedRequest request) {

  /** Converts the node's result. */
  public static SearchMatch of(Match match) {
    return switch (match) {
      case Match.OfId found -> {
        NamespaceName namespace = found.namespace();
        yield new SearchMatch(
            ApiNames.of(MatchType.ID),
            namespace == null ? null : namespace.value(),
            null,
            IdReading.of(found.reading()),
            null,
            null,
            null);
      }
      case Match.OfDocument found -> {
        Reading reading = found.reading();
        yield new SearchMatch(
            ApiNames.of(MatchType.DOCUMENT),
            found.namespace().value(),
            ApiJson.emptyToNull(found.document().by()),
            reading == null ? null : IdReading.of(reading),
            Document.of(found.document()),
            null,
            null);
      }
      case Match.OfTransaction found ->
          new SearchMatch(
              ApiNames.of(MatchType.TRANSACTION),
              null,
              ApiJson.emptyToNull(found.transaction().by()),
              null,
              null,
              Transaction.of(found.transaction()),
              null);
      case Match.OfRequest _ ->
          new SearchMatch(ApiNames.of(MatchType.REQUEST), null, null, null, null, null, null);
    };
  }

  /** Converts a request from the node's log. */
  public static SearchMatch of(LoggedRequest request) {
    return new SearchMatch(
        ApiNames.of(MatchType.REQUEST), null, request.principal(), null, null, null, request);
  }
}
