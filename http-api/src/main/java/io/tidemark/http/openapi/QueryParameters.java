package io.tidemark.http.openapi;

import io.tidemark.core.value.FieldFault;
import io.tidemark.http.edge.QueryCheck;
import io.tidemark.http.problem.HttpProblems;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which query parameters each route rejects, based on the OpenAPI operations.
 *
 * <p>A route accepts the parameters that it declares. It rejects its own body fields, and the
 * parameters and body fields of related routes. Other names are ignored, because proxies and cache
 * busters add them. Probes, metrics and the API reference ignore all names.
 */
@Singleton
public final class QueryParameters implements QueryCheck {

  /** The one route that also takes its body fields in the query. */
  public static final String GENERATE = "POST /generate";

  private static final String TENANT = "tenant";

  /** Filters and paging, which a caller may expect of any read. */
  private static final List<String> OF_READS =
      List.of("limit", "page_token", "after", "since", "namespace", "state", "wait");

  /** Lists that are returned whole. The CLI sends {@code limit} with every list request. */
  private static final Set<String> UNPAGED =
      Set.of("GET /v1/tenants", "GET /v1/token-issuers", "GET /v1/destinations");

  @Override
  public void check(String route, Set<String> parameters) {
    Map<String, String> refused = Table.REFUSED.getOrDefault(route, Map.of());
    List<FieldFault> faults =
        refused.entrySet().stream()
            .filter(entry -> parameters.contains(entry.getKey()))
            .sorted(Map.Entry.comparingByKey())
            .map(entry -> new FieldFault(entry.getKey(), entry.getValue()))
            .toList();
    if (!faults.isEmpty()) {
      throw HttpProblems.invalid(faults);
    }
  }

  /** Built on first use, so that it doesn't delay a node's start. */
  private static final class Table {

    /** The tags whose routes are all related. */
    private static final Set<String> ISSUING = Set.of("IDs", "Namespaces", "Transactions");

    /** The rejection message, by route and parameter. */
    static final Map<String, Map<String, String>> REFUSED = build();

    private record Names(String route, List<String> queryParameters, List<String> bodyFields) {}

    private static Map<String, Map<String, String>> build() {
      GeneratedDocument document = GeneratedDocument.read();
      Map<String, List<Names>> groups = new HashMap<>();
      for (GeneratedDocument.Operation operation : document.operations()) {
        String tag = operation.json().at("/tags/0").asText();
        groups
            .computeIfAbsent(ISSUING.contains(tag) ? "" : tag, _ -> new ArrayList<>())
            .add(names(document, operation));
      }
      Map<String, Map<String, String>> table = new HashMap<>();
      for (List<Names> related : groups.values()) {
        for (Names call : related) {
          String route = call.route();
          if (route.contains(" /v1/") || route.equals(GENERATE) || route.equals("GET /logs")) {
            table.put(route, refusedBy(call, related));
          }
        }
      }
      return Map.copyOf(table);
    }

    private static Names names(GeneratedDocument document, GeneratedDocument.Operation operation) {
      return new Names(
          operation.route(),
          operation
              .json()
              .path("parameters")
              .valueStream()
              .filter(parameter -> parameter.path("in").asText().equals("query"))
              .map(parameter -> parameter.path("name").asText())
              .toList(),
          document
              .bodySchema(operation)
              .path("properties")
              .propertyStream()
              .map(Map.Entry::getKey)
              .toList());
    }

    private static Map<String, String> refusedBy(Names call, List<Names> related) {
      String unsupported = "is not supported by %s; remove it".formatted(call.route());
      Map<String, String> refused = new HashMap<>();
      for (String name : call.bodyFields()) {
        refused.put(name, "must be sent in the JSON body, not in the query");
      }
      for (Names other : related) {
        String reason = "%s (it belongs to %s)".formatted(unsupported, other.route());
        other.queryParameters().forEach(name -> refused.putIfAbsent(name, reason));
        other.bodyFields().forEach(name -> refused.putIfAbsent(name, reason));
      }
      if (call.route().startsWith("GET ")) {
        OF_READS.forEach(name -> refused.putIfAbsent(name, unsupported));
      }
      call.queryParameters().forEach(refused::remove);
      if (call.route().equals(GENERATE)) {
        call.bodyFields().forEach(refused::remove);
        refused.remove("limit"); // Released clients may send it; they get fewer IDs than that.
      }
      if (UNPAGED.contains(call.route())) {
        refused.remove("limit");
      }
      // Released clients may tag their requests with these.
      refused.remove("from");
      refused.remove("order");
      refused.remove(TENANT); // The permission check honours it.
      return Map.copyOf(refused);
    }
  }
}
