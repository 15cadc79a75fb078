package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Dry runs of marks, and listing and restricting series. */
final class SeriesAndMarksTest extends RegisterServer {

  private static final String PATH = "/v1/namespaces/a";
  private static final String YEARLY = "'reset':'yearly'";

  private static Reply post(String action, String body) throws Exception {
    return server.post(PATH + "/" + action, json(body));
  }

  private static Reply patch(String body) throws Exception {
    return server.send("PATCH", PATH, BodyPublishers.ofString(json(body)));
  }

  private static JsonNode continueAfter(String id) throws Exception {
    return ok(post("continue", "{'after':'" + id + "'}"));
  }

  private static void assertWarns(String expected, JsonNode response) {
    assertTrue(response.path("warnings").toString().contains(expected), response::toString);
  }

  @Test
  void aDryRunShowsTheNextIdAndChangesNothing() throws Exception {
    gapless("a", "{date:yyyy}-{seq:4}", YEARLY);
    String names = "from next_id dry_run warnings";

    assertEquals(
        "1 2026-5201 true []",
        fields(ok(post("continue", "{'after':'2026-5200','dry_run':true}")), names));
    assertEquals(
        "1 2026-0900 true []",
        fields(ok(post("raise", "{'to':900,'period':'2026','dry_run':true}")), names));
    assertEquals("false 1", fields(ok(server.get(PATH)), "frozen high_water_mark"));

    assertEquals("1 2026-0521 false []", fields(continueAfter("2026-520"), names));
    assertEquals("521 2026-0521 false []", fields(continueAfter("2026-520"), names));
    assertEquals("2026-0521", id(generate("a", "ref=a")));
    assertTrue(continueAfter("2026-9999").path("next_id").isNull());
  }

  @Test
  void aDryRunDoesNotUseUpItsIdempotencyKey() throws Exception {
    createNamespace("a", GAPLESS);
    for (String body : List.of("{'to':70,'dry_run':true}", "{'to':70}", "{'to':70}")) {
      assertEquals(
          "1 70",
          fields(
              ok(server.post(PATH + "/raise", json(body), "Idempotency-Key", "k")),
              "from next_id"));
    }
    assertEquals("70", id(generate("a", "ref=a")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDryRunIsRefusedLikeTheRealOne(boolean dryRun) throws Exception {
    gapless("a", "{date:yyyy}.{seq:3}", YEARLY);
    continueAfter("2026.050");
    String rest = "','dry_run':" + dryRun + "}";

    Reply tooLow = post("continue", "{'after':'2026.005" + rest);
    assertProblem(tooLow, 409, "mark_not_raised");
    assertTrue(tooLow.body().contains("create a new namespace"), tooLow::body);
    assertProblem(post("continue", "{'after':'2026.1" + rest), 422, "rule_invalid");
    assertProblem(post("continue", "{'after':'2031.001" + rest), 422, "rule_invalid");
  }

  @Test
  void continuingBesideASimilarSeriesWarnsOnEveryAttempt() throws Exception {
    gapless("a", "{series}/{seq:3}");
    ok(generate("a", "ref=a&series=Inv"));
    assertProblem(post("continue", "{'after':'INV/52'}"), 422, "rule_invalid");

    assertWarns("only in case from Inv", continueAfter("INV/052"));
    assertWarns("only in case from Inv", continueAfter("INV/052"));
    assertWarns("don't move: INV, Inv", continueAfter("IVN/052"));
    assertWarns("only in case from IVN", ok(post("raise", "{'to':9,'series':'ivn'}")));
  }

  @Test
  void issuingBesideASeriesThatWasContinuedInAnotherCaseWarnsTwice() throws Exception {
    gapless("a", "{series}/{seq:3}");

    assertWarns("INV would still begin at the start", continueAfter("inv/052"));
    assertWarns("only in case", ok(generate("a", "ref=a&series=INV")));
  }

  @Test
  void seriesAndPeriodsAreListedInPages() throws Exception {
    gapless("a", "{series}/{date:FF}/{seq}", YEARLY, "'year_starts':'04-01'");
    for (String id : List.of("B/24/7", "A/25/8", "A/26/9")) {
      continueAfter(id);
    }

    assertEquals(
        List.of("A A/26/9 A/26/10", "B B/24/7 B/24/8"),
        paged("series", "", "series last_id next_id").stream().sorted().toList());
    assertEquals(
        List.of(
            "2026-04-01 2027-03-31 true",
            "2025-04-01 2026-03-31 false",
            "2024-04-01 2025-03-31 false"),
        paged("periods", "", "from to current"));
    assertEquals(List.of("2024-04-01"), paged("periods", "&series=B", "from"));
  }

  @Test
  void theSeriesOfASharedCounterHaveOnlyNames() throws Exception {
    gapless("a", "{series}/{seq}", "'series_counter':'shared'");
    ok(generate("a", "ref=a&series=B"));
    ok(open("t", "{'namespace':'a','series':'A','number_at':'reserve'}"));

    assertEquals(List.of("A null", "B null"), paged("series", "", "series next_id"));
    assertEquals(List.of(), paged("periods", "", "period"));
  }

  private static String counter(String query) throws Exception {
    return fields(ok(server.get(PATH + "/counter?" + query)), "series period high_water_mark next");
  }

  @Test
  void theCounterOfOneSeriesIsRead() throws Exception {
    createNamespace(
        "a",
        json("{'kind':'sequence','mode':'monotonic','template':'{series}-{seq}','start':'5'}"));
    ok(generate("a", "series=A&count=3"));
    continueAfter("B-40");

    assertEquals("A null 8 8", counter("series=A"));
    assertEquals("B null 41 41", counter("series=B"));
    assertEquals("unused null 5 5", counter("series=unused"));
    assertEquals("A null 8 null", counter("series=A&consistency=local"));
    assertEquals("null null null null", counter("series="));
    assertEquals("A-8", id(generate("a", "series=A")));
  }

  @Test
  void theCounterOfASeriesIsThatOfTheCurrentPeriod() throws Exception {
    gapless("a", "{series}-{date:yyyy}-{seq:4}", YEARLY, "'late':'400d'");
    continueAfter("A-2025-0700");
    assertEquals("A 2026 1 null", counter("series=A"));

    continueAfter("A-2026-0030");
    assertEquals("A 2026 31 null", counter("series=A"));
  }

  @Test
  void everySeriesOfASharedCounterHasItsMark() throws Exception {
    gapless("a", "{series}-{seq:4}", "'series_counter':'shared'", "'allowed_series':['A','B']");
    ok(generate("a", "series=A&ref=a"));

    assertEquals("B null 2 null", counter("series=B"));
    assertProblem(server.get(PATH + "/counter?series=C"), 422, "series_invalid");
  }

  @Test
  void aCounterIsRefusedForASeriesThatItCannotHave() throws Exception {
    gapless("a", "{series}-{seq:4}");
    ok(generate("a", "series=old&ref=a"));
    ok(patch("{'allowed_series':['A']}"));
    createNamespace("plain", GAPLESS);

    assertEquals("old null 2 null", counter("series=old"));
    for (String path :
        List.of(
            "a/counter?series=B",
            "a/counter?series=A%20B",
            "plain/counter?series=A",
            "default/counter?series=A")) {
      assertProblem(server.get("/v1/namespaces/" + path), 422, "series_invalid");
    }
  }

  private static List<String> paged(String list, String filter, String names) throws Exception {
    List<String> items = new ArrayList<>();
    String token = "";
    do {
      JsonNode page = ok(server.get(PATH + "/" + list + "?limit=1" + filter + token));
      items.addAll(each(page.path(list), names));
      token =
          page.hasNonNull("next_page_token")
              ? "&page_token=" + page.path("next_page_token").asString()
              : "";
    } while (!token.isEmpty());
    return items;
  }

  @Test
  void restrictionsChangeInUseAndSurviveOtherChanges() throws Exception {
    gapless("a", "{series}/{seq}");
    assertEquals("OLD/1", id(generate("a", "ref=a&series=OLD")));

    assertWarns(
        "at 9 in series CN", ok(patch("{'allowed_series':['CN','R','R'],'max_length':'4'}")));
    assertEquals(
        "[CN,R] 4 Asia/Tokyo",
        fields(ok(patch("{'zone':'Asia/Tokyo'}")), "allowed_series max_length zone"));
    assertEquals("OLD/1", id(generate("a", "ref=a&series=OLD")));
    assertProblem(generate("a", "ref=b&series=X"), 422, "series_invalid");
    assertProblem(post("continue", "{'after':'X/5'}"), 422, "series_invalid");
    assertProblem(post("preview?series=X", ""), 422, "series_invalid");
    assertTrue(post("continue", "{'after':'CN/10'}").body().contains("max_length"));
    assertEquals("CN/8 []", fields(continueAfter("CN/7"), "next_id warnings"));
    assertEquals("[CN/8,CN/9]", fields(ok(post("preview", "")), "examples"));
    assertTrue(continueAfter("CN/9").path("next_id").isNull());
    assertEquals("0", fields(ok(server.get(PATH + "/gaps?series=R")), "issued"));

    assertFalse(ok(patch("{'allowed_series':null,'max_length':null}")).has("max_length"));
    assertEquals("OLD/2", id(generate("a", "ref=b&series=OLD")));
  }

  @Test
  void theForecastEndsAtTheMaximumLength() throws Exception {
    gapless("a", "R-{seq:2+}", "'max_length':5");
    continueAfter("R-990");

    JsonNode namespace = ok(server.get(PATH));
    assertEquals("9", fields(namespace, "values_left"));
    assertEquals("warning 9", fields(namespace.path("nearest_end"), "severity values_left"));
    assertProblem(server.get("/v1/namespaces?ending=true&page_token=a"), 422, "page_token_invalid");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'max_length':0",
        "'max_length':2",
        "'max_length':1.5",
        "'max_length':201",
        "'allowed_series':'A'",
        "'allowed_series':['A B']"
      })
  void anInvalidRestrictionIsRefused(String field) throws Exception {
    gapless("a", "{series}/{seq}");

    assertProblem(patch("{" + field + "}"), 422, "rule_invalid");
  }
}
