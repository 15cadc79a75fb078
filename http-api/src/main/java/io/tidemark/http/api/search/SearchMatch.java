package io.tidemark.http.api.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.access.NamedPrincipal;
import io.tidemark.http.api.cluster.LoggedRequest;
import io.tidemark.http.api.id.IdReading;
import io.tidemark.http.api.register.Document;
import io.tidemark.http.api.transaction.Transaction;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.namespace.decode.Reading;
import io.tidemark.node.operate.search.SearchService;
import io.tidemark.node.operate.search.SearchService.Match;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a searched text stands for.
 *
 * @param type what it is
 * @param summary the answer in plain sentences, whose wording may change
 * @param approximate true if the text is only a part of it, or resembles it
 * @param namespace the namespace that matches, or that of an ID or a document if it is known
 * @param by the principal that issued the document or caused the request, or that last changed the
 *     transaction
 * @param reading what an ID, or the ID of a document, contains
 * @param document the document; its ref is empty if it was erased, or if a transaction numbered it
 * @param number what became of an ID of a sequence that has no document
 * @param key the API key; its name is empty if it has no description
 * @param transaction the transaction
 * @param request the request, if this node still has it and the caller has the permission operate
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SearchMatch(
    @Schema(oneOf = MatchType.class) String type,
    @Nullable String summary,
    @Nullable Boolean approximate,
    @Nullable String namespace,
    @Nullable String by,
    @Nullable IdReading reading,
    @Nullable Document document,
    @Nullable SearchedNumber number,
    @Nullable NamedPrincipal key,
    @Nullable Transaction transaction,
    @Nullable LoggedRequest request) {

  /** Converts the node's result. */
  public static SearchMatch of(SearchService.Ranked ranked) {
    Match match = ranked.match();
    Common common = Common.of(match);
    return new SearchMatch(
        ApiNames.of(common.type()),
        Summaries.of(ranked),
        ranked.rank().isApproximate() ? true : null,
        common.namespace() == null ? null : common.namespace().value(),
        ApiJson.emptyToNull(common.by()),
        common.reading() == null ? null : IdReading.of(common.reading()),
        match instanceof Match.OfDocument found ? Document.of(found.document()) : null,
        match instanceof Match.OfNumber found ? SearchedNumber.of(found.number()) : null,
        match instanceof Match.OfKey found
            ? new NamedPrincipal(found.principal().text(), found.name())
            : null,
        match instanceof Match.OfTransaction found ? Transaction.of(found.transaction()) : null,
        null);
  }

  /** Converts a request from the node's log. */
  public static SearchMatch of(LoggedRequest request) {
    return new SearchMatch(
        ApiNames.of(MatchType.REQUEST),
        "Request %s %s got status %s".formatted(request.method(), request.path(), request.status()),
        null,
        null,
        request.principal(),
        null,
        null,
        null,
        null,
        null,
        request);
  }

  /** What several types of match have. */
  private record Common(
      MatchType type, @Nullable NamespaceName namespace, String by, @Nullable Reading reading) {

    static Common of(Match match) {
      return switch (match) {
        case Match.OfId found -> new Common(MatchType.ID, found.namespace(), "", found.reading());
        case Match.OfNumber found ->
            new Common(MatchType.ID, found.namespace(), "", found.reading());
        case Match.OfDocument found ->
            new Common(
                MatchType.DOCUMENT, found.namespace(), found.document().by(), found.reading());
        case Match.OfTransaction found ->
            new Common(MatchType.TRANSACTION, null, found.transaction().by(), null);
        case Match.OfRequest _ -> new Common(MatchType.REQUEST, null, "", null);
        case Match.OfNamespace found ->
            new Common(MatchType.NAMESPACE, found.namespace(), "", null);
        case Match.OfKey _ -> new Common(MatchType.KEY, null, "", null);
      };
    }
  }
}
