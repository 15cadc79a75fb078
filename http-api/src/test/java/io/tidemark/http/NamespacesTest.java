package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertFaults;
import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.service.request.RequestContext;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class NamespacesTest extends SharedServer {

  private static final String ORDERS = "/v1/namespaces/orders";
  private static final String SEQUENCE = "{\"kind\":\"sequence\"}";

  private static final String NAME = "orders";

  @Test
  void anEmptyRuleFileCreatesNoNamespace() throws Exception {
    for (String empty : List.of("", " \n", "\ufeff", "null")) {
      Reply refused = server.put(ORDERS, empty);
      assertEquals(422, refused.status());
      assertTrue(refused.body().contains("send a rule"), refused::body);
    }
    assertEquals(404, server.get(ORDERS).status());
  }

  @Test
  void createReturns201AndUpdateReturns200WithTheStoredRule() throws Exception {
    server.node.member().peers.upToDate(FakePeers.N1, FakePeers.N2);
    Reply created = server.put(ORDERS, SEQUENCE);
    assertEquals(201, created.status(), created.body());
    assertEquals("\"1\"", created.header("ETag"));
    JsonNode expected =
        new JsonMapper()
            .readTree(
                """
                {"name":"orders","generation":1,"kind":"sequence","mode":"range",
                 "start":"1","step":"1","max":null,
                 "range_size_min":"%d","range_size_max":"%d","template":null,
                 "reset":"none","zone":null,
                 "description":"","labels":{},"frozen":false,
                 "changed_at":"2026-12-18T12:00:00Z",
                 "in_force_on":["n1","n2"],
                 "still_holding":[{"node":"n3","until":"2026-12-18T12:01:00Z"}]}
                """
                    .formatted(
                        SequenceRule.DEFAULT.rangeSize().min(),
                        SequenceRule.DEFAULT.rangeSize().max()));
    assertEquals(expected, created.json());
    Reply changed = server.put(ORDERS, "{\"kind\":\"sequence\",\"description\":\"invoices\"}");
    assertEquals(200, changed.status(), changed.body());
    assertEquals("\"2\"", changed.header("ETag"));
    assertEquals("invoices", changed.json().path("description").asString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        SEQUENCE,
        "{'kind':'typeid','prefix':'user','labels':{'team':'a'}}",
        "{'kind':'snowflake','layout':{'preset':'twitter'},'workers':'512-1023'}",
        "{'kind':'sequence','mode':'monotonic','start':'7','max':'9999','range_size_max':'1'}",
        "{'kind':'sequence','mode':'gapless','template':'{date:yyyy}-{seq:6}','reset':'yearly',"
            + "'zone':'Europe/Berlin','late':'31d','retention':'10y','closed_through':'2025-12-31'}"
      })
  void aPutAcceptsTheBodyThatGetOrPutReturned(String rule) throws Exception {
    Reply created = server.put(ORDERS, rule.replace('\'', '"'));
    assertEquals(201, created.status(), created.body());
    assertEquals(
        200, server.post("/generate", "{\"namespace\":\"orders\",\"ref\":\"a\"}").status());
    NamespaceRule stored = server.node.rule(NAME);
    String read = server.get(ORDERS).body();

    for (String body : List.of(read, created.body(), read)) {
      Reply reply = sendBack("PUT", ORDERS, body);
      assertEquals(200, reply.status(), reply.body());
      assertFalse(reply.body().contains("is ignored"), reply.body());
      assertEquals(stored, server.node.rule(NAME));
    }
    assertEquals(200, sendBack("POST", ORDERS + "/preview", read).status());
  }

  @Test
  void aCopyOfAUsedSequenceWarnsThatItBeginsAgain() throws Exception {
    server.put(ORDERS, SEQUENCE);
    server.post("/generate", "{\"namespace\":\"orders\"}");

    Reply copy =
        sendBack("PUT", "/v1/namespaces/copy", server.get(ORDERS).body().replace("orders", "copy"));

    assertEquals(201, copy.status(), copy.body());
    assertTrue(copy.body().contains("high_water_mark is ignored, so copy begins at its start, 1"));
  }

  /** Skips the check of the request's schema, which lists only the fields that have an effect. */
  private static Reply sendBack(String method, String path, String response) throws Exception {
    return server.send(method, path, BodyPublishers.ofString(response));
  }

  @Test
  void acceptsTheDocumentedExampleRule() throws Exception {
    String rule =
        "{\"kind\":\"sequence\",\"mode\":\"range\",\"start\":\"1\",\"step\":\"1\",\"max\":null,"
            + "\"template\":null}";
    assertEquals(201, server.put(ORDERS, rule).status());
  }

  @Test
  void anEmptyRuleDefaultsToUuid7() throws Exception {
    Reply reply = server.put(ORDERS, "{}");
    assertEquals(201, reply.status());
    assertEquals("uuid7", reply.json().path("kind").asString());
    assertTrue(reply.json().path("mode").isMissingNode());
    assertTrue(reply.json().path("frozen").asBoolean());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "uuid7",
        "uuid4",
        "ulid",
        "snowflake",
        "sequence",
        "snowflake53",
        "ksuid",
        "nanoid",
        "objectid"
      })
  void everyKindCanBeStored(String kind) throws Exception {
    Reply reply = server.put(ORDERS, "{\"kind\":\"%s\"}".formatted(kind));
    assertEquals(201, reply.status(), reply.body());
    assertEquals(kind, reply.json().path("kind").asString());
  }

  @Test
  void numbersMayBeJsonNumbersOrStringsAndComeBackAsStrings() throws Exception {
    Reply reply =
        server.put(
            ORDERS,
            """
            {"kind":"sequence","mode":"monotonic","start":9007199254740992,"step":"5",
             "max":"9223372035854775807","range_size_min":10,"range_size_max":"20",
             "labels":{"team":"billing","z":""},"description":"\\u00fc"}
            """);
    assertEquals(201, reply.status(), reply.body());
    JsonNode rule = reply.json();
    assertEquals("monotonic", rule.path("mode").asString());
    assertEquals("9007199254740992", rule.path("start").asString());
    assertTrue(rule.path("start").isString());
    assertEquals("5", rule.path("step").asString());
    assertTrue(rule.path("max").isNull(), "the largest value that there is means no maximum");
    assertEquals("10", rule.path("range_size_min").asString());
    assertEquals("20", rule.path("range_size_max").asString());
    assertEquals("billing", rule.path("labels").path("team").asString());
    assertEquals("\u00fc", rule.path("description").asString());
  }

  @Test
  void anOmittedRangeSizeIsAdjustedToTheGivenOne() throws Exception {
    JsonNode small = server.put(ORDERS, "{\"kind\":\"sequence\",\"range_size_max\":\"10\"}").json();
    assertEquals("10", small.path("range_size_min").asString());
    JsonNode large =
        server.put(ORDERS, "{\"kind\":\"sequence\",\"range_size_min\":\"20000000\"}").json();
    assertEquals("20000000", large.path("range_size_max").asString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"kind\":\"serial\"}|kind",
        "{\"kind\":\"SEQUENCE\"}|kind",
        "{\"kind\":1}|kind",
        "{\"kind\":\"sequence\",\"mode\":\"fast\"}|mode",
        "{\"kind\":\"sequence\",\"start\":9007199254740993}|start",
        "{\"kind\":\"sequence\",\"start\":\"9223372036854775808\"}|start",
        "{\"kind\":\"sequence\",\"start\":\"-1\"}|start",
        "{\"kind\":\"sequence\",\"start\":\"1.0\"}|start",
        "{\"kind\":\"sequence\",\"start\":1.0}|start",
        "{\"kind\":\"sequence\",\"start\":\"\"}|start",
        "{\"kind\":\"sequence\",\"start\":\" 1\"}|start",
        "{\"kind\":\"sequence\",\"start\":\"\u0661\"}|start",
        "{\"kind\":\"sequence\",\"start\":true}|start",
        "{\"kind\":\"sequence\",\"step\":0}|step",
        "{\"kind\":\"sequence\",\"step\":\"1000000001\"}|step",
        "{\"kind\":\"sequence\",\"start\":10,\"max\":9}|max",
        "{\"kind\":\"sequence\",\"max\":1e9}|max",
        "{\"kind\":\"sequence\",\"range_size_min\":0}|range_size_min",
        "{\"kind\":\"sequence\",\"range_size_min\":5,\"range_size_max\":4}|range_size_max",
        "{\"kind\":\"sequence\",\"template\":\"A-%d\"}|template",
        "{\"kind\":\"sequence\",\"template\":\"{seq}\",\"reset\":\"daily\"}|template",
        "{\"kind\":\"sequence\",\"reset\":\"often\"}|reset",
        "{\"kind\":\"sequence\",\"zone\":\"Europe/Nowhere\"}|zone",
        "{\"kind\":\"sequence\",\"cycle\":true}|cycle",
        "{\"kind\":\"uuid7\",\"mode\":\"range\"}|mode",
        "{\"kind\":\"ulid\",\"start\":1}|start",
        "{\"step\":2}|step",
        "{\"kind\":\"snowflake\",\"range_size_max\":1}|range_size_max",
        "{\"labels\":[]}|labels",
        "{\"labels\":{\"a\":1}}|labels.a",
        "{\"labels\":{\"a\":\"1\",\"a\":\"2\"}}|labels.a",
        "{\"labels\":{\"\":\"1\"}}|labels",
        "{\"description\":7}|description",
        "{\"name\":\"other\"}|name",
        "{\"generation\":3}|generation",
        "{\"high_water_mark\":\"5\"}|high_water_mark",
        "{\"kindd\":\"sequence\"}|kindd",
        "[]|body"
      })
  void anInvalidRuleIsRejectedWithAFieldError(String rule, String field) throws Exception {
    Reply reply = server.put(ORDERS, rule);
    assertProblem(reply, 422, "rule_invalid");
    assertFaults(reply, field);
    assertTrue(reply.json().path("detail").asString().contains("orders"));
    assertTrue(server.node.changes().isEmpty(), "the node was not called");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"Sequence\"", "7"})
  void anInvalidKindIsNotBlamedOnTheFieldsThatDependOnIt(String kind) throws Exception {
    String rule =
        "{\"kind\":%s,\"start\":1,\"template\":\"{seq}\",\"prefix\":\"a\"}".formatted(kind);
    Reply reply = server.put(ORDERS, rule);
    assertProblem(reply, 422, "rule_invalid");
    assertFaults(reply, "kind");
  }

  @Test
  void aRuleThatIsNotJsonIsMalformed() throws Exception {
    assertProblem(server.put(ORDERS, "{\"kind\":"), 400, "request_malformed");
  }

  @Test
  void theNameInTheBodyMayBeTheOneInThePath() throws Exception {
    assertEquals(201, server.put(ORDERS, "{\"name\":\"orders\"}").status());
  }

  @Test
  void explainsASlashInAName() throws Exception {
    Reply reply = server.put("/v1/namespaces/a%2Fb", "{}");

    assertEquals(404, reply.status());
    assertTrue(reply.body().contains("can't contain a slash"), reply.body());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Orders",
        "-a",
        "a%20b",
        "%C3%BC",
        "a123456789012345678901234567890123456789012345678901234567890123"
      })
  void rejectsAnInvalidName(String name) throws Exception {
    String path = "/v1/namespaces/" + name;
    for (Reply reply :
        List.of(
            server.put(path, "{}"),
            server.get(path),
            server.delete(path),
            server.post(path + "/raise", "{\"to\":5}"))) {
      assertProblem(reply, 422, "request_invalid");
      assertFaults(reply, "name");
      assertTrue(reply.json().path("detail").asString().contains("a-z"), "the syntax is explained");
    }
  }

  @Test
  void aFrozenFieldIsAConflictThatNamesTheField() throws Exception {
    createNamespace(NAME, "{\"kind\":\"sequence\",\"step\":2}");
    ok(server.post("/generate?namespace=orders", ""));
    Reply reply = server.put(ORDERS, SEQUENCE);
    assertProblem(reply, 409, "rule_frozen");
    assertFaults(reply, "step");
  }

  @Test
  void getReturnsTheHighWaterMark() throws Exception {
    createNamespace(NAME, "{\"kind\":\"sequence\",\"start\":\"9007199254740993\"}");
    Reply reply = server.get(ORDERS);
    assertEquals(200, reply.status());
    assertEquals("\"1\"", reply.header("ETag"));
    assertEquals("orders", reply.json().path("name").asString());
    assertTrue(reply.json().path("high_water_mark").isString());
    assertEquals("9007199254740993", reply.json().path("high_water_mark").asString());
    Reply byDefault = server.get("/v1/namespaces/default");
    assertTrue(byDefault.json().path("high_water_mark").isNull());
    assertProblem(server.get("/v1/namespaces/nowhere"), 404, "namespace_not_found");
  }

  @Test
  void headIsGetWithoutABody() throws Exception {
    Reply get = server.get("/v1/namespaces/default");
    Reply head = server.send("HEAD", "/v1/namespaces/default", BodyPublishers.noBody());
    assertEquals(200, head.status());
    assertEquals("", head.body());
    assertEquals(get.header("ETag"), head.header("ETag"));
    assertEquals(get.header("Content-Type"), head.header("Content-Type"));
    assertEquals(get.header("Content-Length"), head.header("Content-Length"));
    assertEquals("", head.header("Connection"), "the connection stays open");
  }

  @Test
  void readsAreLinearizableByDefault() throws Exception {
    ok(server.get("/v1/namespaces"));
    server.node.real().loseQuorum();
    for (String path : List.of("/v1/namespaces/default", "/v1/namespaces")) {
      assertProblem(server.get(path), 503, "no_quorum");
      assertProblem(server.get(path + "?consistency=linearizable&other=ignored"), 503, "no_quorum");
      ok(server.get(path + "?consistency=local"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "consistency=Local,consistency",
    "consistency=,consistency",
    "consistency=stale,consistency",
    "consistency=local&consistency=local,consistency",
    "limit=0,limit",
    "limit=1001,limit",
    "limit=-1,limit",
    "limit=x,limit",
    "limit=99999999999,limit",
    "limit=1&limit=2,limit"
  })
  void rejectsAnInvalidQueryParameter(String query, String field) throws Exception {
    Reply reply = server.get("/v1/namespaces?" + query);
    assertProblem(reply, 422, "request_invalid");
    assertFaults(reply, field);
  }

  @Test
  void theListIsPaginated() throws Exception {
    for (String name : List.of("a", "b", "c", "d")) {
      server.put("/v1/namespaces/" + name, "{}");
    }
    List<String> names = new ArrayList<>();
    String token = "";
    int pages = 0;
    do {
      Reply reply =
          server.get("/v1/namespaces?limit=2" + (token.isEmpty() ? "" : "&page_token=" + token));
      assertEquals(200, reply.status(), reply.body());
      reply.json().path("namespaces").forEach(one -> names.add(one.path("name").asString()));
      token = reply.json().path("next_page_token").asString("");
      pages++;
    } while (!token.isEmpty());
    assertEquals(List.of("a", "b", "c", "d", "default"), names);
    assertEquals(3, pages);
  }

  @Test
  void deleteReportsNodesThatStillUseTheRule() throws Exception {
    server.node.member().peers.upToDate(FakePeers.N1, FakePeers.N2);
    server.put(ORDERS, SEQUENCE);
    Reply reply = server.delete(ORDERS);
    assertEquals(200, reply.status(), reply.body());
    assertEquals("orders", reply.json().path("name").asString());
    assertTrue(reply.json().path("deleted").asBoolean());
    assertEquals("[\"n1\",\"n2\"]", reply.json().path("in_force_on").toString());
    assertEquals(
        "[{\"node\":\"n3\",\"until\":\"2026-12-18T12:01:00Z\"}]",
        reply.json().path("still_holding").toString());
    assertProblem(server.delete(ORDERS), 404, "namespace_not_found");
  }

  @Test
  void raisingMovesTheMark() throws Exception {
    createNamespace(NAME, SEQUENCE);
    Reply reply = server.post(ORDERS + "/raise", "{\"to\":\"5000\"}");
    assertEquals(200, reply.status(), reply.body());
    assertEquals(
        "{\"name\":\"orders\",\"from\":\"1\",\"to\":\"5000\",\"next_id\":\"5000\",\"dry_run\":false,\"warnings\":[],\"irreversible\":\"the"
            + " counter never moves back, and the format of the IDs is frozen\"}",
        reply.body());
    assertEquals(
        "9223372035854775807",
        server
            .post(ORDERS + "/raise", "{\"to\":\"9223372035854775807\"}")
            .json()
            .path("to")
            .asString());

    assertProblem(server.post(ORDERS + "/raise", "{\"to\":5000}"), 409, "mark_not_raised");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "{}", "{\"to\":null}", "{\"to\":\"-5\"}", "{\"to\":1.5}", "{\"to\":1e3}"})
  void raisingNeedsAValue(String body) throws Exception {
    Reply reply = server.post(ORDERS + "/raise", body);
    assertProblem(reply, 422, "request_invalid");
    assertFaults(reply, "to");
    assertTrue(server.node.changes().isEmpty());
  }

  @Test
  void changesCarryTheRequestIdAndTheTenant() throws Exception {
    server.put(ORDERS, SEQUENCE, "X-Request-Id", "change-1");
    server.post(ORDERS + "/raise", "{\"to\":5}", "X-Request-Id", "change-2");
    server.delete(ORDERS, "X-Request-Id", "change-3");
    assertEquals(
        List.of(
            new RequestContext(TenantId.DEFAULT, "", "change-1"),
            new RequestContext(TenantId.DEFAULT, "", "change-2"),
            new RequestContext(TenantId.DEFAULT, "", "change-3")),
        server.node.changes().stream()
            .map(change ->
                new RequestContext(change.tenant(), change.principal(), change.requestId()))
            .toList());
  }

  @Test
  void everyRouteReportsTheNodesFailure() throws Exception {
    createNamespace(NAME, SEQUENCE);
    server.node.real().loseQuorum();
    Map<String, Reply> replies =
        Map.of(
            "put", server.put(ORDERS, SEQUENCE),
            "put one of", server.put(ORDERS, SEQUENCE, "If-Match", "\"1\",\"2\""),
            "delete", server.delete(ORDERS),
            "raise", server.post(ORDERS + "/raise", "{\"to\":1}"),
            "get", server.get(ORDERS),
            "list", server.get("/v1/namespaces"));
    replies.forEach((_, reply) -> {
      assertProblem(reply, 503, "no_quorum");
      assertEquals("1", reply.header("Retry-After"));
      assertTrue(reply.json().path("retryable").asBoolean());
    });
  }

  @Test
  void onlyJsonResponsesAreOffered() throws Exception {
    assertProblem(server.get(ORDERS, "Accept", "text/plain"), 406, "not_acceptable");
    assertProblem(server.put(ORDERS, "{}", "Accept", "text/plain"), 406, "not_acceptable");
    assertTrue(server.node.changes().isEmpty());
  }

  @Test
  void theFieldsOfTheRegisterSurviveAPatch() throws Exception {
    server.put(
        ORDERS,
        """
        {"kind":"sequence","mode":"gapless","template":"{series}/{date:yyyy}/{seq}","reset":"yearly",
         "early":"10d","chronological":true,"series_counter":"shared","retention":"3650d"}
        """);
    Reply patched = patch("{\"description\":\"x\"}");
    assertEquals("10d", patched.json().path("early").asString(), patched.body());
    assertTrue(patched.json().path("chronological").asBoolean());
    assertEquals("shared", patched.json().path("series_counter").asString());
    assertEquals("3650d", patched.json().path("retention").asString());
    assertProblem(
        server.put(ORDERS, "{\"kind\":\"sequence\",\"series_counter\":\"own\"}"),
        422,
        "rule_invalid");
    assertProblem(server.put(ORDERS, "{\"kind\":\"ulid\",\"early\":\"1d\"}"), 422, "rule_invalid");
  }

  @Test
  void onlySnowflakesTakeWorkersAndOnlyThoseThatFit() throws Exception {
    server.put(ORDERS, "{\"kind\":\"snowflake\",\"workers\":\"512-1023\"}");
    Reply patched = patch("{\"description\":\"x\"}");
    assertEquals("512-1023", patched.json().path("workers").asString(), patched.body());
    for (String kind : new String[] {"snowflake53", "ulid"}) {
      assertProblem(
          server.put(ORDERS, "{\"kind\":\"%s\",\"workers\":\"512-1023\"}".formatted(kind)),
          422,
          "rule_invalid");
    }
  }

  @Test
  void previewTakesASeriesAndADateWithoutARule() throws Exception {
    createNamespace(
        NAME,
        "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"{series}/{date:yyyyMM}/{seq}\",\"reset\":\"monthly\",\"late\":\"30d\"}");
    Reply reply = server.post(ORDERS + "/preview?series=a&date=2026-11-30", "");
    assertEquals("a/202611/1", reply.json().path("examples").path(0).asString(), reply.body());
    assertProblem(server.post(ORDERS + "/preview?date=today", ""), 422, "request_invalid");
  }

  @Test
  void previewUsesTheStoredRuleOrTheOneInTheBody() throws Exception {
    createNamespace(
        NAME, "{\"kind\":\"sequence\",\"template\":\"{date:yyyy}-{seq}\",\"reset\":\"yearly\"}");
    JsonNode own = ok(server.post(ORDERS + "/preview", ""));
    assertEquals("orders", own.path("name").asString());
    assertEquals("2026", own.path("period").asString());
    assertEquals("2026-1", own.at("/examples/0").asString());
    assertTrue(own.path("warnings").isArray());
    Reply given =
        server.post(ORDERS + "/preview", "{\"kind\":\"sequence\",\"template\":\"A-{seq}\"}");
    assertEquals("A-1", given.json().path("examples").get(0).asString(), given.body());
    assertProblem(
        server.post(ORDERS + "/preview", "{\"kind\":\"sequence\",\"template\":\"A\"}"),
        422,
        "rule_invalid");
  }

  @Test
  void aPreviewSpellsOutItsWarnings() throws Exception {
    String rule = "{\"kind\":\"sequence\",\"template\":\"{seq:15}{check:luhn}\"}";
    assertEquals(
        "digits with a Luhn check look like card numbers, and tools that scan for those mask"
            + " or block them; put a letter in front, or use {check:damm} or {check:verhoeff}",
        ok(server.post(ORDERS + "/preview", rule)).at("/warnings/0").asString());
  }

  @Test
  void aTemplatedRuleIsStoredAsGiven() throws Exception {
    Reply created =
        server.put(
            ORDERS,
            "{\"kind\":\"sequence\",\"template\":\"{date:yyyy}-{seq:4}\",\"reset\":\"yearly\"}");
    assertEquals("{date:yyyy}-{seq:4}", created.json().path("template").asString(), created.body());
    assertEquals("yearly", created.json().path("reset").asString());
    assertEquals("UTC", created.json().path("zone").asString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{\"description\":\"invoices of 2027\"}",
        "{\"max\":\"9999\"}",
        "{\"kind\":null}"
      })
  void aRuleWithoutAKindNeverChangesAnExistingKind(String rule) throws Exception {
    server.put(ORDERS, "{\"kind\":\"sequence\",\"start\":\"500\"}");
    Reply refused = server.put(ORDERS, rule);
    assertProblem(refused, 422, "rule_invalid");
    assertFaults(refused, "kind");
    assertTrue(refused.json().path("detail").asString().contains("sequence"), refused.body());
    JsonNode kept = server.get(ORDERS).json();
    assertEquals("sequence", kept.path("kind").asString());
    assertEquals("500", kept.path("start").asString());
    assertEquals(1, kept.path("generation").asInt());
  }

  @Test
  void aRuleWithoutAKindUpdatesANamespaceOfTheDefaultKind() throws Exception {
    server.put(ORDERS, "{}");
    Reply changed = server.put(ORDERS, "{\"description\":\"tickets\"}", "If-Match", "\"1\"");
    assertEquals(200, changed.status(), changed.body());
    assertEquals("tickets", changed.json().path("description").asString());
    assertProblem(server.put(ORDERS, "{}", "If-Match", "\"1\""), 412, "precondition_failed");
    assertProblem(server.put(ORDERS, "{}", "If-None-Match", "*"), 412, "precondition_failed");
  }

  @Test
  void aRuleWithoutAKindDoesNotOverwriteAConcurrentlyCreatedSequence() throws Exception {
    overtake(1, SequenceRule.DEFAULT);
    assertFaults(server.put(ORDERS, "{}"), "kind");
    assertEquals(Kind.SEQUENCE, server.node.rule(NAME).kind());
  }

  /** Lets another client store a rule just before each of the next changes. */
  private static void overtake(int changes, SequenceRule rule) {
    AtomicInteger left = new AtomicInteger(changes);
    server.node.member().beforeCommand =
        command -> {
          if (command instanceof NamespaceCommand.PutNamespace
              && left.getAndDecrement() > 0) { // Storing an equal rule would change nothing.
            NamespaceRule plain = NamespaceRule.of(rule);
            server.node.put(
                NAME,
                new NamespaceRule(
                    plain.kind(),
                    rule,
                    "",
                    new TreeMap<>(Map.of("left", left.toString())),
                    plain.form(),
                    0));
          }
        };
  }

  private static Reply patch(String patch, String... headers) throws Exception {
    return server.send("PATCH", ORDERS, BodyPublishers.ofString(patch), headers);
  }

  /** Rules with a non-default value in every field of their kind. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"kind\":\"sequence\",\"mode\":\"monotonic\",\"start\":\"7\",\"step\":\"3\",\"max\":\"9000\","
            + "\"range_size_min\":\"5\",\"range_size_max\":\"50\",\"template\":\"{date:yyyy}-{seq:4}\","
            + "\"reset\":\"yearly\",\"zone\":\"Europe/Berlin\",\"labels\":{\"a\":\"b\"}}",
        "{\"kind\":\"uuid7\",\"rendering\":\"base58\",\"labels\":{\"a\":\"b\"}}",
        "{\"kind\":\"uuid4\",\"rendering\":\"urn\"}",
        "{\"kind\":\"typeid\",\"prefix\":\"user\"}",
        "{\"kind\":\"typeid\",\"prefix\":\"\"}",
        "{\"kind\":\"snowflake\",\"layout\":{\"preset\":\"twitter\"}}",
        "{\"kind\":\"snowflake53\",\"layout\":{\"epoch\":\"2025-01-01T00:00:00Z\",\"worker_bits\":4}}",
        "{\"kind\":\"ksuid\"}",
        "{\"kind\":\"objectid\"}"
      })
  void aPatchChangesOnlyTheGivenFields(String rule) throws Exception {
    assertEquals(201, server.put(ORDERS, rule).status());
    NamespaceRule before = server.node.rule(NAME);
    Reply changed = patch("{\"description\":\"of 2027\"}");
    assertEquals(200, changed.status(), changed.body());
    assertEquals("\"2\"", changed.header("ETag"));
    assertEquals("of 2027", changed.json().path("description").asString());
    assertEquals(
        new NamespaceRule(
            before.kind(), before.sequence(), "of 2027", before.labels(), before.form(), 0),
        server.node.rule(NAME));
  }

  @Test
  void nullRestoresADefaultAndLabelsAreMergedByKey() throws Exception {
    server.put(
        ORDERS,
        "{\"kind\":\"sequence\",\"max\":\"50\",\"description\":\"x\",\"labels\":{\"a\":\"1\",\"b\":\"2\"}}");
    JsonNode changed =
        patch("{\"max\":null,\"description\":null,\"labels\":{\"a\":null,\"c\":\"3\",\"d\":null}}")
            .json();
    assertTrue(changed.path("max").isNull(), changed.toString());
    assertEquals("", changed.path("description").asString());
    assertEquals("{\"b\":\"2\",\"c\":\"3\"}", changed.path("labels").toString());
    assertEquals("{}", patch("{\"labels\":null}").json().path("labels").toString());
  }

  @Test
  void aDefaultRangeSizeIsAdjustedToThePatchedOne() throws Exception {
    server.put(ORDERS, SEQUENCE);
    assertEquals(
        "10", patch("{\"range_size_max\":\"10\"}").json().path("range_size_min").asString());
    assertFaults(patch("{\"range_size_max\":\"9\"}"), "range_size_max");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"descripton\":\"x\"}|descripton",
        "{\"descripton\":null}|descripton",
        "{\"description\":\"x\",\"description\":\"y\"}|description",
        "{\"kind\":\"ulid\"}|kind",
        "{\"kind\":null}|kind",
        "{\"generation\":4}|generation",
        "{\"frozen\":false}|frozen",
        "{\"prefix\":\"a\"}|prefix",
        "{\"max\":\"0\"}|max",
        "{\"labels\":{\"a\":1}}|labels.a",
        "[]|body"
      })
  void anInvalidPatchIsRejectedWithAFieldError(String patch, String field) throws Exception {
    server.put(ORDERS, SEQUENCE);
    Reply refused = patch(patch);
    assertProblem(refused, 422, "rule_invalid");
    assertFaults(refused, field);
    assertEquals(1, server.node.changes().size(), "the node was not called");
  }

  @Test
  void aPatchIsReappliedAfterConcurrentChanges() throws Exception {
    server.put(ORDERS, SEQUENCE);
    overtake(1, SequenceRule.plain(SequenceMode.RANGE, 1, 1, 777, new RangeSize(100, 200)));
    JsonNode changed = patch("{\"description\":\"mine\"}").json();
    assertEquals("777", changed.path("max").asString(), changed.toString());
    assertEquals("mine", changed.path("description").asString());
    assertEquals(3, changed.path("generation").asInt());
  }

  @Test
  void aPatchFailsAfterRepeatedConflicts() throws Exception {
    server.put(ORDERS, SEQUENCE);
    overtake(100, SequenceRule.DEFAULT);
    assertProblem(patch("{\"description\":\"mine\"}"), 412, "precondition_failed");
  }

  @Test
  void aPatchHonoursPreconditionsAndRequiresAnExistingNamespace() throws Exception {
    assertProblem(patch("{\"description\":\"x\"}"), 404, "namespace_not_found");
    server.put(ORDERS, SEQUENCE);
    overtake(1, SequenceRule.DEFAULT);
    Reply overtaken = patch("{\"description\":\"x\"}", "If-Match", "\"1\"");
    assertProblem(overtaken, 412, "precondition_failed");
    assertEquals("", server.node.rule(NAME).description());
    assertEquals(200, patch("{\"description\":\"x\"}", "If-Match", "\"1\", \"2\"").status());
    assertEquals(200, patch("", "If-Match", "*").status());
    assertProblem(patch("{\"max\":"), 400, "request_malformed");
  }

  @Test
  void neverIssuedIsOnlyForSequences() throws Exception {
    server.node.restore(1_000);
    assertEquals(201, server.put(ORDERS, SEQUENCE).status());

    assertEquals(200, patch("{\"never_issued\":true}").status());
    assertEquals(200, server.put(ORDERS, "{\"kind\":\"sequence\",\"never_issued\":true}").status());
    assertEquals(
        List.of(false, true, true),
        server.node.member().log.submitted(NamespaceCommand.PutNamespace.class).stream()
            .map(NamespaceCommand.PutNamespace::neverIssued)
            .toList());
    assertFaults(
        server.put("/v1/namespaces/a", "{\"kind\":\"ulid\",\"never_issued\":true}"),
        "never_issued");
    assertFaults(
        server.put("/v1/namespaces/a", "{\"kind\":\"sequence\",\"never_issued\":\"yes\"}"),
        "never_issued");
  }

  @Test
  void aListCanBeSearched() throws Exception {
    server.put("/v1/namespaces/orders", "{}");

    assertEquals(
        List.of("orders"),
        server.get("/v1/namespaces?search=rde").json().findValuesAsString("name"));
  }

  @Test
  void aLayoutKeepsTheNameOfItsPresetWithAnotherEpoch() throws Exception {
    ok(
        server.put(
            ORDERS,
            "{\"kind\":\"snowflake\",\"layout\":{\"preset\":\"sonyflake\",\"epoch\":\"2022-01-01T00:00:00Z\"}}"));
    assertEquals("sonyflake", ok(server.get(ORDERS)).at("/layout/preset").asString());
  }
}
