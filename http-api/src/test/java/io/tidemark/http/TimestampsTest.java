package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class TimestampsTest extends SharedServer {

  private static final String EVENTS = "/v1/namespaces/events";
  private static final String RULE = "{\"kind\":\"timestamp\"}";

  @BeforeEach
  void createEvents() throws Exception {
    createNamespace("events", RULE);
  }

  private static Reply generate(String fields, String... headers) throws Exception {
    return server.post("/generate", "{\"namespace\":\"events\"%s}".formatted(fields), headers);
  }

  private static long id(String fields, String... headers) throws Exception {
    return Long.parseLong(ok(generate(fields, headers)).path("id").asString());
  }

  private static long next() throws Exception {
    return Long.parseLong(ok(server.get(EVENTS + "/counter")).path("next").asString());
  }

  @Test
  void idsIncreaseHoweverTheyAreRequestedAndRetriesGetTheSame() throws Exception {
    long plain = id("");
    long byRef = id(",\"ref\":\"m-1\"");
    long byKey = id("", "Idempotency-Key", "k-1");
    JsonNode opened =
        ok(server.post("/v1/transactions", "{\"reserve\":[{\"namespace\":\"events\"}]}"));
    long beforeCommit = id("");
    JsonNode committed =
        ok(server.post("/v1/transactions/%s/commit".formatted(opened.path("id").asString()), ""));
    List<Long> ids =
        List.of(
            plain,
            byRef,
            byKey,
            beforeCommit,
            Long.parseLong(committed.findPath("ids").path(0).asString()));

    assertEquals(ids.stream().sorted().distinct().toList(), ids);
    assertEquals(byRef, id(",\"ref\":\"m-1\""));
    assertEquals(byKey, id("", "Idempotency-Key", "k-1"));
  }

  @Test
  void aBatchOfTenThousandIsConsecutive() throws Exception {
    JsonNode batch = ok(generate(",\"count\":10000"));

    assertEquals(10_000, batch.path("ids").size());
    assertEquals(
        9_999,
        Long.parseLong(batch.path("last").asString())
            - Long.parseLong(batch.path("first").asString()));
  }

  @Test
  void theCounterSeparatesEarlierIdsFromLaterOnes() throws Exception {
    assertEquals(0, next());
    long id = id("");
    assertEquals(id + 1, next());
    assertTrue(id("") > id);
  }

  @Test
  void decodingAndSearchShowTheTime() throws Exception {
    long id = id("");
    Instant time = Instant.ofEpochMilli(id >> 18);
    JsonNode named = ok(server.get("/v1/ids/%d?namespace=events".formatted(id)));
    JsonNode guessed = ok(server.get("/v1/ids/" + id)).path("candidates").path(0);
    JsonNode found = ok(server.get("/v1/search?q=" + id)).path("matches").path(0);

    for (JsonNode reading : List.of(named, guessed, found.path("reading"))) {
      assertEquals("timestamp", reading.path("kind").asString(), reading::toString);
      assertEquals("events", reading.path("namespace").asString());
      assertEquals(time, Instant.parse(reading.path("time").asString()));
      assertEquals(id % (1 << 18), reading.path("counter").asLong());
    }
    assertTrue(found.path("summary").asString().contains("a timestamp that may be from events"));
    assertTrue(
        server.get("/v1/ids/42").json().findValuesAsString("kind").stream()
            .noneMatch("timestamp"::equals));
  }

  @Test
  void aTenantPaysForEachId() throws Exception {
    server.node.keys.create(
        "app", new TenantId("acme"), new Grants(List.of(new Grant(Role.ADMIN))));
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
    ok(server.put("/v1/tenants/acme", "{\"limits\":{\"ids_per_day\":3}}", "X-API-Key", "root"));
    String[] key = {"X-API-Key", "app"};
    ok(server.put(EVENTS, RULE, key));

    ok(generate(",\"count\":2", key));
    assertProblem(generate(",\"count\":2", key), 429, "limit_reached");
    id("", key);
    assertProblem(generate("", key), 429, "limit_reached");
  }

  @Test
  void aDeletedNamespaceContinuesAboveItsIds() throws Exception {
    long id = id("");
    assertEquals(2, server.delete(EVENTS).status() / 100);
    assertProblem(generate(""), 404, "namespace_not_found");

    createNamespace("events", RULE);

    assertTrue(id("") > id);
  }

  @Test
  void whatOnlySequencesCanDoIsRefusedAndTakesNoValue() throws Exception {
    long id = id("");
    for (Reply reply :
        List.of(
            server.post(EVENTS + "/raise", "{\"to\":\"%d\"}".formatted(id + 10)),
            server.post(EVENTS + "/continue", "{\"after\":\"%d\"}".formatted(id + 10)))) {
      assertEquals("wrong_kind", reply.json().path("code").asString(), reply::body);
      assertTrue(reply.body().contains("use a sequence in mode monotonic"), reply::body);
    }
    for (Reply reply :
        List.of(
            generate(",\"series\":\"a\""),
            generate(",\"date\":\"2026-01-01\""),
            server.post("/generate", "{\"format\":\"timestamp\"}"),
            server.put("/v1/namespaces/other", "{\"kind\":\"timestamp\",\"start\":5}"))) {
      assertEquals(4, reply.status() / 100, reply::body);
    }
    assertEquals(id + 1, next());
  }
}
