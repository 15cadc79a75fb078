package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * A query parameter that means something on a related route, or is misspelled, is honoured or
 * refused.
 */
final class QueryParametersTest extends SharedServer {

  private static final String READS = "GET .*|.*/(check|decode|preview|read|reconcile)";
  private static final Set<String> NUMBERING = Set.of("IDs", "Namespaces", "Transactions");

  static Stream<String> apiRoutes() {
    return AccessTest.ROUTES.stream()
        .filter(route -> route.contains(" /v1/") || route.matches(".* /(generate|logs)"));
  }

  @ParameterizedTest
  @MethodSource("apiRoutes")
  void everyRouteRefusesTheNamesOfRelatedRoutesThatItDoesNotDeclare(String route) throws Exception {
    String method = route.split(" ", 2)[0];
    String path = route.split(" ", 2)[1].replace("{+", "{");
    JsonNode own =
        Contract.DOCUMENT
            .path("paths")
            .path(path.replace("/v1/generate", "/generate"))
            .path(method.toLowerCase(Locale.ROOT));
    Set<String> honoured = new HashSet<>(parameters(own));
    if (path.endsWith("/generate")) {
      honoured.addAll(fields(own));
      honoured.add("limit"); // Ignored, as released.
    }
    if (route.matches("GET /v1/(tenants|token-issuers|destinations)")) {
      honoured.add("limit"); // Ignored, as released.
    }
    Set<String> foreign = new TreeSet<>();
    for (JsonNode methods : Contract.DOCUMENT.path("paths")) {
      for (JsonNode other : methods) {
        if (group(other).equals(group(own))) {
          foreign.addAll(parameters(other));
          foreign.addAll(fields(other));
        }
      }
    }
    if (method.equals("GET")) {
      foreign.addAll(List.of("limit", "page_token", "namespace"));
    }
    foreign.removeAll(honoured);
    foreign.remove("tenant");
    foreign.removeAll(List.of("from", "order")); // Ignored, as released.
    foreign.removeIf(name -> isLaterName(own, name) && !fields(own).contains(name));
    if (method.equals("GET") && !honoured.contains("state")) {
      foreign.add("state");
    }
    if (route.matches(READS)) {
      foreign.remove("dry_run");
    }
    assertFalse(foreign.isEmpty());

    honoured.remove("tenant");
    String query =
        Stream.of(foreign, honoured, Set.of("unknown"))
            .flatMap(Set::stream)
            .collect(Collectors.joining("=1&", "?", "=1"));
    Reply reply =
        server.send(method, path.replaceAll("\\{[^}]*}", "x1") + query, BodyPublishers.noBody());
    assertProblem(reply, 422, "request_invalid");
    assertEquals(foreign, new TreeSet<>(reply.json().path("errors").findValuesAsString("field")));
  }

  @ParameterizedTest
  @MethodSource("apiRoutes")
  void everyRouteIgnoresTagsAndNoWriteIgnoresADryRun(String route) throws Exception {
    String tags = "_ t ts v cb rid rev nonce utm_source account amount data stage season _format";
    Set<String> refused = new TreeSet<>(Set.of("tennant", "Tenant"));
    List<String> dryRuns = List.of("dry-run", "dryRun", "DRY_RUN", "dryrun", "dyr_run", "_dry_run");
    String query =
        Stream.of(List.of(tags.split(" ", -1)), refused, dryRuns)
            .flatMap(Collection::stream)
            .collect(Collectors.joining("=1&", "?", "=1"));
    if (!route.matches(READS)) {
      refused.addAll(dryRuns);
    }
    Reply reply = send(route, query, "");
    assertProblem(reply, 422, "request_invalid");
    assertEquals(refused, new TreeSet<>(reply.json().path("errors").findValuesAsString("field")));
  }

  @ParameterizedTest
  @MethodSource("apiRoutes")
  void noRouteRefusesADryRunThatIsTurnedOff(String route) throws Exception {
    // The last parameter keeps the request from being carried out.
    Reply reply = send(route, "?dry_run=false&dryRun=False&dry-run=0&no_dry_run&tennant=a", "");
    assertEquals(List.of("tennant"), reply.json().path("errors").findValuesAsString("field"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          POST /generate?reference=tag                        | {'ref':'a'}             | 200
          POST /v1/generate?Count=2                           | {'count':2}             | 200
          POST /generate?reference=&dry_run=false             | {}                      | 200
          POST /generate?reference=a                          | {'ref':null}            | 422
          POST /generate?reference=a                          | {'series':'ref'}        | 422
          POST /generate?dry_run=false&dry_run=true           | {}                      | 422
          POST /generate?no_dry_run=false                     | {}                      | 422
          POST /v1/namespaces/no/raise?Reason=a               | {'to':5,'reason':'a'}   | 404
          POST /v1/namespaces/no/raise?Reason=a               | {'to':5}                | 422
          POST /v1/namespaces/no/raise?Reason=a               | {'to':                  | 422
          POST /v1/namespaces/no/raise?dryRun=true            | {'to':5,'dry_run':true} | 404
          POST /v1/namespaces/no/raise?dry_run=true           | {'to':5}                | 422
          POST /v1/namespaces/no/raise?dry_run=false          | {'to':5,'dry_run':true} | 422
          PATCH /v1/namespaces/no?dry_run=False               | {}                      | 404
          PATCH /v1/namespaces/no?dry_run=true&dryRun=true    | {}                      | 404
          PATCH /v1/namespaces/no?dry_run=1&dryRun=true       | {}                      | 404
          PATCH /v1/namespaces/no?dry_run=1&dryRun=false      | {}                      | 422
          POST /v1/namespaces/no/refs/a/cancel?unambiguous=1  | {}                      | 404
          PATCH /v1/namespaces/no?dry_run=false&dryRun=true   | {}                      | 422
          PATCH /v1/namespaces/no?immediateRetention=false    | {}                      | 404
          PATCH /v1/namespaces/no?immediateRetention          | {}                      | 422
          DELETE /v1/namespaces/no                            | {'dry_run': false}      | 404
          DELETE /v1/namespaces/no?dry_run=true               | {'dry_run':true}        | 422
          DELETE /v1/namespaces/no?tennant=a                  | {'tenant':'a'}          | 422
          GET /v1/namespaces?pageToken=&dry_run=true          | ``                      | 200
          """)
  void aSlipIsIgnoredOnlyIfItMakesNoDifference(String request, String body, int status)
      throws Exception {
    Reply reply = send(request, "", body.replace('\'', '"'));
    assertEquals(status, reply.status(), reply.body());
  }

  static Stream<String> writes() {
    return apiRoutes()
        .filter(route ->
            !route.matches(
                "(GET|PATCH) .*|.*/(import|import-file|reconcile|raise|continue|resume)"));
  }

  @Test
  void aRuleWithADryRunInItsBodyIsNotStored() throws Exception {
    Reply reply = server.put("/v1/namespaces/tried", "{\"kind\":\"ulid\",\"dry_run\":true}");

    assertEquals(List.of("dry_run"), reply.json().path("errors").findValuesAsString("field"));
    assertEquals(404, server.get("/v1/namespaces/tried").status());
  }

  @ParameterizedTest
  @MethodSource("writes")
  void noWriteIgnoresADryRunInItsBody(String route) throws Exception {
    Reply reply = send(route, "", "{\"dry_run\": true}");
    assertEquals(422, reply.status(), reply.body());
    assertTrue(reply.json().findValuesAsString("field").contains("dry_run"), reply.body());
  }

  @Test
  void aDeletionIgnoresItsBodyUnlessAFieldAsksForADryRun() throws Exception {
    assertProblem(send("DELETE /v1/namespaces/none", "", "dry-run=1"), 422, "request_invalid");
    Reply reply = send("DELETE /v1/namespaces/none", "", "{\"reason\":\"after a dry-run\"}");
    assertProblem(reply, 404, "namespace_not_found");
  }

  @ParameterizedTest
  @CsvSource({
    "POST /generate?namspace=a, did you mean namespace?",
    "POST /v1/generate?namesapce=a, did you mean namespace?",
    "POST /generate?reference=a, did you mean ref?",
    "POST /generate?rfe=a, did you mean ref?",
    "POST /generate?Count=2, did you mean count?",
    "POST /generate?counts=2, did you mean count?",
    "POST /generate?tenent=a, did you mean tenant?",
    "POST /generate?dry_run, has no dry run",
    "GET /v1/namespaces?pageToken=a, did you mean page_token?",
    "POST /v1/namespaces/a/raise?dryRun=true, send dry_run in the JSON body",
    "POST /v1/namespaces/a/raise?serie=a, send series in the JSON body",
    "POST /v1/namespaces/a/documents/import-file?dry-run=true, did you mean dry_run?",
    "POST /v1/namespaces/a/documents/import-file?dry_run, must be true or false",
    "POST /v1/namespaces/a/documents/import-file?dry_run=, must be true or false",
    "POST /v1/namespaces/a/documents/import-file?dry_run=2, must be true or false",
    "POST /v1/namespaces/a/documents/import-file?dry_run=yes, must be true or false",
    "POST /v1/namespaces/a/documents/import-file?dry_run=True, must be true or false",
    "POST /v1/cluster/members/n1/drain?dry_run, has no dry run",
    "DELETE /v1/namespaces/a?dry_run=true, has no dry run",
  })
  void aSlipIsRefusedWithItsCorrection(String request, String advice) throws Exception {
    Reply reply = send(request, "", "");
    assertProblem(reply, 422, "request_invalid");
    assertTrue(reply.json().path("detail").asString().contains(advice), reply.body());
  }

  private Reply send(String route, String query, String body) throws Exception {
    String[] parts = route.replaceAll("\\{[^}]*}", "x1").split(" ", 2);
    return server.send(parts[0], parts[1] + query, BodyPublishers.ofString(body));
  }

  /** Returns whether the route's group gained the name after a release that ignored it. */
  private static boolean isLaterName(JsonNode operation, String name) {
    return name.matches(
        switch (group(operation)) {
          case "numbering" ->
              "replace|planned_tenant|closed_through|overwrite|immediate_retention|spelling|deleted|ending|include_names"
                  + "|nothing_else_issued|if_absent";
          case "Events" -> "include_ids";
          case "Files" -> "overwrite";
          case "Cluster" -> "step_limit|time|pattern|skip_bound|second_spellings|by";
          case "Node" -> "slow";
          case "Access" ->
              "claims|search|state|to|page_size|include_deleted|replace|planned_tenant|planned_namespaces";
          default -> "";
        });
  }

  private static String group(JsonNode operation) {
    String tag = operation.at("/tags/0").asString();
    return NUMBERING.contains(tag) ? "numbering" : tag;
  }

  static List<String> parameters(JsonNode operation) {
    return operation
        .path("parameters")
        .valueStream()
        .filter(parameter -> parameter.path("in").asString().equals("query"))
        .map(parameter -> parameter.path("name").asString())
        .toList();
  }

  static List<String> fields(JsonNode operation) {
    String schema =
        operation.at("/requestBody/content/application~1json/schema/$ref").asString("#");
    return Contract.DOCUMENT.at(schema.substring(1) + "/properties").properties().stream()
        .map(field -> field.getKey())
        .toList();
  }

  @Test
  void aCommitWithADateIsRefusedBeforeItNumbersAnything() throws Exception {
    Reply refused = server.post("/v1/transactions/dated/commit?date=2026-11-30", "");
    assertProblem(refused, 422, "request_invalid");
    assertEquals(
        "date is not supported by POST /v1/transactions/{id}/commit; remove it (it belongs to POST"
            + " /generate)",
        refused.json().path("detail").asString());
    assertFalse(server.get("/v1/transactions").body().contains("dated"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "namespaces",
        "keys",
        "tenants",
        "token-issuers",
        "transactions",
        "compensations",
        "destinations"
      })
  void everyListAcceptsTheLimitThatTheCliSends(String list) throws Exception {
    String root = createRootKey();
    Reply reply = server.get("/v1/" + list + "?limit=1000", "X-API-Key", root);
    assertEquals(200, reply.status(), reply.body());
  }

  @Test
  void headIsCheckedLikeGet() throws Exception {
    String response =
        server.rawUntilClosed(
            "HEAD /v1/namespaces?state=open HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n"
                .getBytes(StandardCharsets.US_ASCII));
    assertTrue(response.startsWith("HTTP/1.1 422"), response);
  }

  @Test
  void aBodyFieldInTheQueryIsRefusedWithWhereItBelongs() throws Exception {
    Reply refused = server.post("/v1/transactions/t1/void?attempt=7", "");
    assertTrue(
        refused.json().path("detail").asString().contains("in the JSON body"), refused.body());
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /generate?unknown=1&request_id=7, */*, 200",
    "POST, /generate?count=1&Count=1&overwrite=true, */*, 200",
    "GET, /v1/namespaces?_=1, */*, 200",
    "GET, /health/liveness?token=1&limit=1, */*, 200",
    "GET, /metrics?format=prometheus&namespace=a, */*, 200",
    "GET, /v1/namespaces/a/gaps?limit=1, text/csv, 422",
  })
  void onlyNamesThatWouldMisleadAreRefused(String method, String target, String accept, int status)
      throws Exception {
    assertEquals(
        status, server.send(method, target, BodyPublishers.noBody(), "Accept", accept).status());
  }
}
