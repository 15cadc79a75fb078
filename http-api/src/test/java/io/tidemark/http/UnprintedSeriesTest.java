package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.http.edge.AccessLog;
import java.net.URLEncoder;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The routes of unprinted series. */
final class UnprintedSeriesTest extends RegisterServer {
  private static final String UNPRINTED = json("{'kind':'sequence','series_counter':'unprinted'}");
  private static final String SERIES = "/v1/namespaces/inbox/series";

  @BeforeEach
  void createInbox() throws Exception {
    createNamespace("inbox", UNPRINTED);
  }

  @Test
  void aListGetsOneNumberForEachNameInOrder() throws Exception {
    assertEquals(json("{'ids':['1','1','2']}"), take("['ann','bob','ann']").body());
    assertEquals(json("{'ids':['3']}"), take("['ann']").body());
    assertEquals(json("{'id':'4'}"), take("'ann'").body());
    assertEquals("[5,6] 5 6", fields(ok(take("'ann','count':2")), "ids first last"));
    assertEquals("2", id(generate("inbox", "series=bob")));
    assertEquals("7\n3\n", take("['ann','bob']", "Accept", "text/plain").body());

    assertEquals(List.of("bob 3", "Ann null", "ann 7", "bob 3"), read("'bob','Ann','ann','bob'"));
    assertEquals(
        List.of("ann 7 8", "bob 3 4"),
        each(ok(server.get(SERIES)).path("series"), "series last_id next_id"));
  }

  @Test
  void identicalRequestsOnOneConnectionEachGetNewNumbers() throws Exception {
    for (int i = 1; i <= 5; i++) {
      assertEquals("[%d,%1$d]".formatted(i), ids(take("['ann','bob']")));
    }
  }

  @Test
  void anIdempotencyKeyCoversTheOrderedList() throws Exception {
    ok(take("'bob'"));
    assertEquals("[1,2]", ids(take("['ann','bob']", "Idempotency-Key", "k")));

    Reply retry = take("['ann','bob']", "Idempotency-Key", "k");

    assertEquals("[1,2]", ids(retry));
    assertEquals("true", retry.header("Idempotent-Replayed"));
    assertEquals("idempotency_key_reused", take("['bob','ann']", "Idempotency-Key", "k").code());
    assertEquals(List.of("ann 1", "bob 2"), read("'ann','bob'"));
  }

  @Test
  void theLongestListOfTheLongestNamesFitsIntoABody() throws Exception {
    String names = names(1_000, "€".repeat(252));

    assertEquals(
        Collections.nCopies(1_000, "1"),
        ok(take("[" + names + "]")).path("ids").valueStream().map(JsonNode::asString).toList());
    assertTrue(read(names).stream().allMatch(line -> line.endsWith(" 1")));
    assertEquals("1000", fields(ok(post("delete", "{'series':[" + names + "]}")), "deleted"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ['ann',$THOUSAND]             | series_invalid  | 1 to 1000 names, not 1001; split the request
          []                            | series_invalid  | 1 to 1000 names, not 0
          ['ann','']                    | series_invalid  | 1 to 255 characters in each name, not 0
          ''                            | series_invalid  | 1 to 255 characters in each name, not 0
          ['ann','$LONG']               | series_invalid  | 1 to 255 characters in each name, not 256
          null                          | series_invalid  | is required
          null,'count':2                | series_invalid  | is required
          ['ann',7]                     | request_invalid | must be an array of strings
          ['ann',null]                  | request_invalid | must be an array of strings
          ['ann'],'count':2             | request_invalid | repeat a name instead
          'ann','ref':'r'               | wrong_kind      | send an Idempotency-Key
          ['ann'],'ref':'r'             | wrong_kind      | send an Idempotency-Key
          'ann','date':'2026-12-18'     | wrong_kind      | no refs, dates
          ['ann'],'date':'2026-12-18'   | wrong_kind      | a date
          """)
  void badInputNamesItsCauseAndTakesNoNumber(String series, String code, String cause)
      throws Exception {
    Reply refused =
        take(series.replace("$THOUSAND", names(1_000, "")).replace("$LONG", "n".repeat(256)));

    assertEquals(code + " refused false", fields(refused.json(), "code outcome retryable"));
    assertTrue(refused.json().path("detail").asString().contains(cause), refused::body);
    assertEquals("[]", fields(ok(server.get(SERIES)), "series"));
    assertEquals("1", id(take("'ann'")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'kind':'sequence'}",
        "{'kind':'ulid'}",
        "{'kind':'sequence','mode':'monotonic','template':'{series}-{seq}'}"
      })
  void otherNamespacesRefuseLists(String rule) throws Exception {
    createNamespace("other", json(rule));
    String path = "/v1/namespaces/other/series/";

    assertProblem(
        server.post("/generate?namespace=other", json("{'series':['a']}")), 422, "series_invalid");
    assertProblem(server.post(path + "read", json("{'series':['a']}")), 422, "series_invalid");
    assertProblem(server.post(path + "seed", seeds("a", 1)), 422, "series_invalid");
    assertProblem(server.delete(path + "a"), 422, "series_invalid");
  }

  @Test
  void aPrintedSeriesKeepsItsNarrowerNames() throws Exception {
    gapless("printed", "{series}-{seq}");
    createNamespace(
        "loose", json("{'kind':'sequence','mode':'monotonic','template':'{series}-{seq}'}"));

    assertProblem(generate("printed", "ref=r&series=a%20b"), 422, "series_invalid");
    assertProblem(generate("loose", "series=a%20b"), 422, "series_invalid");
    assertProblem(
        generate("loose", "series=" + "a".repeat(65), "Idempotency-Key", "k"),
        422,
        "series_invalid");
  }

  @Test
  void theOtherRoutesCheckTheirListsAndNamespaces() throws Exception {
    for (String action : List.of("read", "delete")) {
      assertProblem(post(action, "{}"), 422, "request_invalid");
      assertProblem(post(action, "{'series':['']}"), 422, "series_invalid");
      assertProblem(
          post(action, "{'series':[%s,'a']}".formatted(names(1_000, ""))), 422, "series_invalid");
    }
    assertProblem(post("seed", "{'series':[]}"), 422, "series_invalid");
    assertProblem(post("seed", "{'series':[{'name':'a'}]}"), 422, "request_invalid");
    assertProblem(
        post("seed", "{'series':[{'name':'a','last':1},{'name':'a','last':2}]}"),
        422,
        "series_invalid");
    assertEquals(422, post("seed", seeds("a", -1)).status());
    assertProblem(server.delete("/v1/namespaces/none/series/a"), 404, "namespace_not_found");
    assertProblem(
        server.post("/generate?namespace=none", json("{'series':['a']}")),
        404,
        "namespace_not_found");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ann", "read", "a+b c", "a/series/b/", "50%?#&;=", "Zoë 😀"})
  void aDeletedSeriesIsNeitherListedNorReadButContinues(String name) throws Exception {
    String path = SERIES + "/" + URLEncoder.encode(name, UTF_8).replace("+", "%20");
    ok(take("'%s','count':3".formatted(name)));

    assertEquals("true", fields(ok(server.delete(path)), "deleted"));
    assertEquals("false", fields(ok(server.delete(path)), "deleted"));
    assertEquals(List.of(name + " null"), read("'" + name + "'"));
    assertEquals("[]", fields(ok(server.get(SERIES)), "series"));
    assertProblem(post("seed", seeds(name, 2)), 409, "mark_not_raised");
    assertEquals("4", id(take("'" + name + "'")));
  }

  @Test
  void aSeedIsAllOrNothingAndNeverLowers() throws Exception {
    assertEquals("1", fields(ok(post("seed", seeds("ann", 40))), "created"));
    String both = "{'series':[{'name':'bob','last':'9'},{'name':'ann','last':'5'}]%s}";

    assertProblem(post("seed", both.formatted("")), 409, "mark_not_raised");
    assertEquals(List.of("ann 40", "bob null"), read("'ann','bob'"));
    assertEquals("1", fields(ok(post("seed", both.formatted(",'if_absent':true"))), "created"));
    assertEquals("0", fields(ok(post("seed", seeds("bob", 20))), "created"));
    assertEquals("[41,21]", ids(take("['ann','bob']")));
  }

  @Test
  void aSeedCanBeTriedFirst() throws Exception {
    ok(take("'ann','count':5"));

    assertEquals(
        "1 true", fields(ok(post("seed?dry_run=true", seeds("bob", 9))), "created dry_run"));
    assertTrue(ok(post("seed?dry_run=true", seeds("ann", 40))).has("irreversible"));
    assertProblem(post("seed?dry_run=true", seeds("ann", 2)), 409, "mark_not_raised");
    assertEquals(List.of("ann 5", "bob null"), read("'ann','bob'"));
  }

  @ParameterizedTest
  @CsvSource({
    // role, takes, reads, lists, seeds a new one, raises, deletes
    "ISSUER,  200, 200, 403, 403, 403, 403",
    "READER,  403, 200, 200, 403, 403, 403",
    "COUNTER, 200, 200, 200, 200, 403, 403",
    "ADMIN,   200, 200, 200, 200, 200, 200"
  })
  void eachRoleHasItsPermissionsInItsOwnNamespaces(
      Role role, int takes, int reads, int lists, int seeds, int raises, int deletes)
      throws Exception {
    ok(take("'ann'"));
    server.node.keys.create("here", TenantId.DEFAULT, new Grants(List.of(new Grant(role))));
    server.node.keys.create(
        "elsewhere",
        TenantId.DEFAULT,
        new Grants(List.of(new Grant(role, List.of(new NamePattern("other"))))));

    assertEquals(Collections.nCopies(7, 403), statuses("X-API-Key", "elsewhere"));
    assertEquals(
        List.of(takes, reads, lists, seeds, raises, deletes, deletes),
        statuses("X-API-Key", "here"));
  }

  private static List<Integer> statuses(String... key) throws Exception {
    return List.of(
        take("['ann']", key).status(),
        post("read", "{'series':['ann']}", key).status(),
        server.get(SERIES, key).status(),
        post("seed", seeds("bob", 5), key).status(),
        post("seed", seeds("ann", 50), key).status(),
        post("delete", "{'series':['ann']}", key).status(),
        server.delete(SERIES + "/ann", key).status());
  }

  @Test
  void aTenantHasItsOwnSeriesAndPaysForEachName() throws Exception {
    ok(take("'ann','count':9"));
    server.node.keys.create(
        "app", new TenantId("acme"), new Grants(List.of(new Grant(Role.COUNTER))));
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
    ok(server.put("/v1/tenants/acme", json("{'limits':{'ids_per_day':'3'}}"), "X-API-Key", "root"));
    String[] key = {"X-API-Key", "app"};
    assertProblem(post("read", "{'series':['ann']}", key), 404, "namespace_not_found");
    ok(server.put("/v1/namespaces/inbox", UNPRINTED, key));

    assertEquals("[1,1]", ids(take("['ann','bob']", key)));
    assertProblem(take("['ann','bob']", key), 429, "limit_reached");
    assertEquals("[2]", ids(take("['ann']", key)));
    assertProblem(take("['ann']", key), 429, "limit_reached");
  }

  @Test
  void noLogHasTheNameOfASeries() throws Exception {
    String[] traced = {"traceparent", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"};
    Queue<String> targets = new ConcurrentLinkedQueue<>();
    AccessLog.trace((_, target, _, _, _) -> targets.add(target));
    try {
      ok(generate("inbox", "series=secret&count=1", traced));
      ok(server.get("/v1/namespaces/inbox/counter?series=secret", traced));
      ok(post("read", "{'series':['secret']}", traced));
      ok(server.delete(SERIES + "/read/secret?tenant=default", traced));
    } finally {
      AccessLog.trace(null);
    }

    assertEquals(
        List.of(
            "/generate?namespace=inbox&series=(hidden)&count=1",
            "/v1/namespaces/inbox/counter?series=(hidden)",
            SERIES + "/read",
            SERIES + "/(hidden)?tenant=default"),
        List.copyOf(targets));
    String recent = server.get("/logs").body();
    assertTrue(recent.contains(SERIES + "/(hidden)"), recent);
    assertFalse(recent.contains("read/secret"), recent);
  }

  private static Reply take(String series, String... headers) throws Exception {
    return server.post("/generate", json("{'namespace':'inbox','series':" + series + "}"), headers);
  }

  private static Reply post(String action, String body, String... headers) throws Exception {
    return server.post(SERIES + "/" + action, json(body), headers);
  }

  private static List<String> read(String names) throws Exception {
    return each(ok(post("read", "{'series':[" + names + "]}")).path("series"), "name last");
  }

  private static String ids(Reply reply) {
    return fields(ok(reply), "ids");
  }

  private static String seeds(String name, long last) {
    return json("{'series':[{'name':'%s','last':'%d'}]}".formatted(name, last));
  }

  private static String names(int count, String prefix) {
    return IntStream.range(0, count)
        .mapToObj(i -> "'%s%03d'".formatted(prefix, i))
        .collect(joining(","));
  }
}
