package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Checking a change of a rule, and taking it back. */
final class RuleMistakesTest extends RegisterServer {

  private static final String PATH = "/v1/namespaces/a";
  private static final String BARE =
      "{'kind':'sequence','mode':'gapless','template':'{date:yyyy}-{seq:3}','reset':'yearly'}";

  @BeforeEach
  void issueAnInvoice() throws Exception {
    gapless("a", "{date:yyyy}-{seq:3}", "'reset':'yearly'", "'retention':'10y'", "'late':'31d'");
    ok(generate("a", "ref=order-1"));
  }

  private static JsonNode patch(String query, String fields) throws Exception {
    return ok(server.patch(PATH + query, json(fields)));
  }

  private static void assertWarns(String part, JsonNode response) {
    assertTrue(response.path("warnings").toString().contains(part), response::toString);
  }

  @Test
  void yearsIncludeTheirLeapDays() throws Exception {
    assertEquals("3653d", fields(ok(server.get(PATH)), "retention"));
    assertEquals("366d", fields(patch("", "{'retention':'1y'}"), "retention"));
    assertTrue(server.patch(PATH, json("{'retention':'10 years'}")).body().contains("10y"));
  }

  @Test
  void minutesMeantAsMonthsAreSpelledOutAndCanBeTakenBack() throws Exception {
    JsonNode changed = patch("", "{'retention':'120m'}");

    assertWarns("only 2 hours", changed);
    assertWarns("tidemark namespace set a retention=3653d", changed);
    JsonNode former = ok(server.get(PATH)).path("former_retention");
    assertEquals(changed.path("former_retention"), former);
    assertEquals(
        "3653d " + Instant.parse(fields(changed, "changed_at")).plus(Duration.ofDays(7)),
        fields(former, "retention until"));
    assertEquals(former, patch("", "{'description':'x'}").path("former_retention"));

    assertFalse(patch("", changed.path("previous").toString()).has("former_retention"));
  }

  @Test
  void skippingTheWaitSaysThatItIsFinal() throws Exception {
    JsonNode changed = patch("?immediate_retention=true", "{'retention':'2y'}");

    assertFalse(changed.has("former_retention"));
    assertWarns("this is final", changed);
  }

  @Test
  void aDryRunHasTheVerdictOfTheChangeAndLeavesNothing() throws Exception {
    JsonNode checked = patch("?dry_run=true", "{'retention':'120m'}");
    assertEquals("true", fields(checked, "dry_run"));
    assertEquals("1 3653d", fields(ok(server.get(PATH)), "generation retention"));
    String compared = "generation retention former_retention previous warnings";
    assertEquals(fields(checked, compared), fields(patch("", "{'retention':'120m'}"), compared));

    assertEquals("rule_frozen", fields(server.put(PATH + "?dry_run=true", GAPLESS).json(), "code"));
    assertEquals(412, server.put(PATH + "?dry_run=true", json(BARE), "If-Match", "\"1\"").status());
    assertEquals(201, server.put("/v1/namespaces/b?dry_run=true", GAPLESS).status());
    assertEquals(404, server.get("/v1/namespaces/b").status());
  }

  @Test
  void aPutThatOmitsFieldsReturnsThePatchThatRestoresThem() throws Exception {
    JsonNode replaced = ok(server.put(PATH, json(BARE)));

    assertEquals("{late:31d,retention:3653d}", fields(replaced, "previous"));
    assertWarns("late was 31d", replaced);
    assertEquals(
        "{labels:{team:null},max:null}",
        fields(patch("", "{'max':900,'labels':{'team':'a'}}"), "previous"));
    assertFalse(patch("", "{}").has("previous"));
  }

  @Test
  void aDeletedNamespaceComesBackWithTheRuleInTheResponse() throws Exception {
    createNamespace("s", json("{'kind':'snowflake','workers':'512-1023'}"));
    for (String path : List.of(PATH, "/v1/namespaces/s")) {
      JsonNode rule = ok(server.delete(path)).path("previous");
      assertFalse(ok(server.put(path, rule.toString())).has("previous"));
    }
    assertEquals(List.of("order-1"), listed("a", "ref"));
  }

  @Test
  void anOmittedTemplateCanBePutBack() throws Exception {
    gapless("b", "B-{seq:3}");
    ok(generate("b", "ref=1"));
    JsonNode plain = ok(server.put("/v1/namespaces/b", GAPLESS));
    assertWarns("template was B-{seq:3}", plain);
    ok(generate("b", "ref=2"));

    ok(server.patch("/v1/namespaces/b", plain.path("previous").toString()));

    ok(generate("b", "ref=3"));
    assertEquals(List.of("B-001", "2", "B-003"), listed("b", "id"));
    assertEquals("2", id(generate("b", "ref=2")));
  }

  @Test
  void theLastAllowedChangeOfATemplateSaysThatItIsFinal() throws Exception {
    for (char prefix = 'A'; prefix <= 'P'; prefix++) {
      JsonNode changed = patch("", "{'template':'" + prefix + "{date:yyyy}-{seq:3}'}");
      assertEquals(prefix == 'P', changed.path("warnings").toString().contains("is final"));
    }
  }

  @Test
  void aStaleClosingDateSaysThatItReopens() throws Exception {
    patch("", "{'closed_through':'2025-12-31'}");

    assertWarns("closed_through=2025-12-31", patch("", "{'closed_through':'2024-12-31'}"));
  }

  @Test
  void clearedWorkersGetAWarning() throws Exception {
    createNamespace("s", json("{'kind':'snowflake','workers':'512-1023'}"));

    assertWarns(
        "512-1023",
        ok(server.put("/v1/namespaces/s", json("{'kind':'snowflake','workers':null}"))));
  }

  @Test
  void continuingWarnsUntilTheEarlierOpenPeriodIsContinuedToo() throws Exception {
    gapless("m", "M{date:yyyyMM}-{seq}", "'reset':'monthly'", "'late':'31d'");
    String route = "/v1/namespaces/m/continue";

    assertWarns("back to 2026-11", ok(server.post(route, json("{'after':'M202612-3'}"))));
    for (String id : List.of("M202611-9", "M202612-3")) {
      assertEquals(
          0, ok(server.post(route, json("{'after':'" + id + "'}"))).path("warnings").size());
    }
  }

  @Test
  void aSegmentSizeGivenAsStepGetsAWarningWhileItCanChange() throws Exception {
    String path = "/v1/namespaces/leaf";
    assertFalse(ok(server.put(path, json("{'kind':'sequence','step':10}"))).has("warnings"));

    assertWarns("range_size_min", ok(server.patch(path, json("{'step':2000}"))));

    ok(generate("leaf", "count=1"));
    assertFalse(ok(server.patch(path, json("{'description':'x'}"))).has("warnings"));
  }

  @Test
  void anEndBelowTheCounterGetsAWarningThatNamesTheLimit() throws Exception {
    gapless("b", "B{series}-{seq:1+}");
    ok(server.post("/v1/namespaces/b/continue", json("{'after':'Bx-50'}")));
    String dryRun = "/v1/namespaces/b?dry_run=true";

    assertWarns(
        "max ends the numbers at 1, but the counter is already at 2", patch("", "{'max':1}"));
    assertFalse(patch("", "{'max':2}").path("warnings").toString().contains("no more IDs"));
    assertWarns("counter of series x", ok(server.patch(dryRun, json("{'max':10}"))));
    assertWarns(
        "max_length ends the numbers at 9, but",
        ok(server.patch(dryRun, json("{'max_length':4}"))));
    assertWarns(
        "width ends the numbers at 9, but",
        ok(server.patch(dryRun, json("{'template':'B{series}-{seq:1}'}"))));
  }

  @Test
  void aWeekYearWithoutAWeekGetsAWarningWithATemplateThatIsAllowed() throws Exception {
    String path = "/v1/namespaces/w";
    String rule = "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"%s\"}";
    assertFalse(ok(server.put(path, rule.formatted("W{date:YYYY-ww}-{seq}"))).has("warnings"));

    assertWarns(
        "template=YY{date:yyMM}-{seq}",
        ok(server.put(path, rule.formatted("YY{date:YYMM}-{seq}"))));
    String quoted = rule.formatted("W{date:YYYY'Y'MM}-{seq}");
    assertWarns("{date:yyyy'\\\\''Y'", ok(server.put(path, quoted)));

    ok(generate("w", "ref=1"));
    assertWarns("another prefix", ok(server.put(path, quoted)));
  }

  @Test
  void movingAMarkWarnsOfPrefetchedIdsOnceSomeWereIssued() throws Exception {
    createNamespace("p", json("{'kind':'sequence','mode':'monotonic'}"));
    String raise = "/v1/namespaces/p/raise";
    assertEquals("[]", fields(ok(server.post(raise, json("{'to':10}"))), "warnings"));
    ok(generate("p", "count=1"));

    assertWarns("prefetch", ok(server.post(raise, json("{'to':20}"), "Idempotency-Key", "k")));
    assertEquals(
        "[]",
        fields(ok(server.post(raise, json("{'to':20}"), "Idempotency-Key", "k")), "warnings"));
    assertWarns("prefetch", ok(server.post("/v1/namespaces/p/continue", json("{'after':'30'}"))));
    assertEquals(
        "[]",
        fields(ok(server.post(PATH + "/raise", json("{'to':9,'period':'2026'}"))), "warnings"));
  }
}
