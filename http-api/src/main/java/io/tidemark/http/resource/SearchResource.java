package io.tidemark.http.resource;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.access.Redaction;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.search.SearchMatch;
import io.tidemark.http.api.search.SearchResult;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RecentRequests;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.layout.CopiedText;
import io.tidemark.node.operate.search.SearchService;
import io.tidemark.node.register.event.EventService;
import io.tidemark.node.service.Admission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** {@code /v1/search}: what a pasted text stands for. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Search")
final class SearchResource {

  private static final int LENGTH_MAX = 512;

  /** A client that retries sends the same request id several times. */
  private static final int REQUESTS_MAX = 10;

  private final Services services;
  private final Admission admission;

  SearchResource(Services services, Admission admission) {
    this.services = services;
    this.admission = admission;
  }

  /**
   * Find an ID, a document, a transaction or a request. Any role may search, and finds only what it
   * may read.
   *
   * @param q an ID, a document's number or ref, a transaction's id or ref, a request id, a
   *     namespace, a key's id, or words such as {@code invoice 31}
   * @param namespace look only in this namespace
   */
  @Get("/v1/search")
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(
      value = Permission.READ,
      or = {Permission.ISSUE, Permission.MONITOR, Permission.BACKUP, Permission.CONFIG_READ})
  SearchResult search(
      Exchange exchange, @QueryValue @Nullable String q, @QueryValue @Nullable String namespace) {
    if (q == null || q.isBlank() || q.length() > LENGTH_MAX) {
      throw HttpProblems.invalid(
          "q", "must be the text to search for, with 1 to %d characters".formatted(LENGTH_MAX));
    }
    Optional<NamespaceName> only = Requests.namespace("namespace", namespace);
    SearchService.Found found = services.open().search().find(exchange.context(), q, only);
    List<SearchMatch> matches = new ArrayList<>();
    if (only.isEmpty()
        && admission.forConfidential(exchange.context().caller()).may(Permission.OPERATE, null)) {
      List<String> forms = CopiedText.forms(q);
      RecentRequests.PROCESS
          .latest(request -> forms.contains(request.id()), REQUESTS_MAX)
          .forEach(request -> matches.add(SearchMatch.of(request.logged())));
    }
    boolean isLogged = !matches.isEmpty();
    matches.addAll(
        0,
        found.ranked().stream()
            .filter(each -> !isLogged || staysBesideLoggedRequest(each))
            .map(SearchMatch::of)
            .toList());
    List<JsonNode> events = found.events().stream().map(SearchResource::json).toList();
    return new SearchResult(
        Redaction.apply(q.strip()),
        found.complete(),
        matches,
        events,
        services.open().access().names(exchange.context().caller(), principals(matches, events)));
  }

  private static boolean staysBesideLoggedRequest(SearchService.Ranked each) {
    return !each.rank().isGuess() && !(each.match() instanceof SearchService.Match.OfRequest);
  }

  private static List<String> principals(List<SearchMatch> matches, List<JsonNode> events) {
    JsonNode all = ApiJson.MAPPER.valueToTree(List.of(matches, events));
    return Stream.of("by", "cancelled_by", "principal")
        .flatMap(field -> all.findValuesAsString(field).stream())
        .distinct()
        .toList();
  }

  private static JsonNode json(EventService.Event event) {
    return ApiJson.MAPPER.readTree(event.line());
  }
}
