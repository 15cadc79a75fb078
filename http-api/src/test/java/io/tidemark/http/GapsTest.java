package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The gap report, and giving reasons for missing numbers. */
final class GapsTest extends RegisterServer {

  private static final String GAPS = "/v1/namespaces/a/gaps";
  private static final String YEARLY = "'reset':'yearly'";

  /** Imports documents, each given as its ID, and optionally its date and state. */
  private static void record(String... documents) throws Exception {
    List<String> rows = new ArrayList<>();
    for (String document : documents) {
      String[] cells = document.split(" ", -1);
      rows.add(
          "{'id':'%s','ref':'%s'%s%s}"
              .formatted(
                  cells[0],
                  cells[0],
                  cells.length > 1 ? ",'date':'" + cells[1] + "'" : "",
                  cells.length > 2 ? ",'state':'" + cells[2] + "'" : ""));
    }
    ok(importRows("a", String.join(",", rows)));
  }

  private static Reply explain(String first, String last) throws Exception {
    return server.post(
        GAPS + "/explain",
        json("{'first':'%s','last':'%s','reason':'test run'}".formatted(first, last)));
  }

  private static String totals(String query, String names) throws Exception {
    return fields(ok(server.get(GAPS + "?" + query)), names);
  }

  /** Returns fields of the gaps on all pages. */
  private static List<String> gaps(String query, String names) throws Exception {
    List<String> gaps = new ArrayList<>();
    JsonNode page = ok(server.get(GAPS + "?" + query));
    while (true) {
      gaps.addAll(each(page.path("gaps"), names));
      if (page.path("next_page_token").isNull()) {
        return gaps;
      }
      page =
          ok(
              server.get(
                  GAPS + "?" + query + "&page_token=" + page.path("next_page_token").asString()));
    }
  }

  @Test
  void aMissingNumberIsUnexplainedUntilItHasAReasonOrADocument() throws Exception {
    gapless("a", "R-{seq:3}");
    record("R-001", "R-007");
    assertEquals("2 0 5 true", totals("", "issued explained unexplained complete"));

    for (int attempt = 0; attempt < 2; attempt++) {
      assertEquals("R-003 R-005", fields(ok(explain("r-3", "R-5")), "first last"));
      assertEquals(
          List.of("R-002 1 false null", "R-003 3 true test run", "R-006 1 false null"),
          gaps("limit=1", "first count explained reason"));
    }
    assertEquals(
        1,
        server
            .get("/v1/events")
            .body()
            .lines()
            .filter(line -> line.contains("gap.explained"))
            .count());

    record("R-002", "R-004");
    ok(server.post(GAPS + "/explain", json("{'first':'R-006','reason':'lost'}")));
    assertEquals("4 3 0 0", totals("", "issued explained unexplained cancelled"));
  }

  @Test
  void onlyDocumentsCountAsIssuedUnlessTheSequenceIsGapless() throws Exception {
    ok(server.put("/v1/namespaces/a", json("{'kind':'sequence'}")));
    ok(generate("a", "count=3"));
    for (String ref : List.of("x", "y", "z")) {
      ok(generate("a", "ref=" + ref));
    }
    ok(cancel("a", "5", "typo"));
    ok(generate("a", "count=4"));

    assertEquals("2 7 1", totals("", "issued unconfirmed explained"));

    ok(open("three", "{'namespace':'a','count':3}"));
    ok(commit("three"));
    assertEquals("5 7 1", totals("", "issued unconfirmed explained"));
    assertEquals("5", totals("from=2000-01-01", "issued"));
  }

  @Test
  void onlySkippedNumbersOfOneLineCanBeExplained() throws Exception {
    gapless("a", "{date:yyyy}.{seq:3}", YEARLY);
    record("2025.003", "2026.005", "2026.200");

    assertProblem(explain("2026.004", "2026.006"), 422, "id_invalid");
    assertProblem(explain("2026.201", "2026.201"), 422, "id_invalid");
    assertProblem(explain("2026.002", "2026.001"), 422, "id_invalid");
    assertProblem(explain("2025.001", "2026.002"), 422, "id_invalid");
    assertProblem(explain("2026.1", "2026.1"), 422, "id_invalid");
    assertProblem(
        server.post(GAPS + "/explain", json("{'first':'2026.001','reason':' '}")),
        422,
        "request_invalid");
    assertEquals("0 200", totals("period=all", "explained unexplained"));
  }

  @ParameterizedTest
  @CsvSource({
    "{series}-{date:yyyy}-{seq}, shared, A-2026-4, *-2026-1",
    "{series}/{date:yyyyMMdd}/{seq}, shared, A/20260304/4, */2026**/1",
    "{series}/{date:yyyy-MM}/{seq}, separate, A/2026-03/4, A/2026-*/1"
  })
  void aGapIsExplainedByTheMaskedIdsThatTheReportPrints(
      String template, String counter, String id, String first) throws Exception {
    gapless("a", template, YEARLY, "'series_counter':'" + counter + "'");
    record(id);
    assertEquals(List.of(first), gaps("", "first"));

    ok(explain(first, gaps("", "last").getFirst()));

    assertEquals("3 0", totals("", "explained unexplained"));
  }

  @Test
  void aMonthHasTheFiguresOfATaxReturn() throws Exception {
    gapless("a", "T/{date:FF-ff}/{seq:3}", YEARLY, "'year_starts':'04-01'");
    record(
        "T/26-27/040 2026-11-02 cancelled",
        "T/26-27/041 2026-11-30",
        "T/26-27/042 2026-12-01 cancelled",
        "T/26-27/043 2026-12-02");
    ok(generate("a", "ref=today"));
    ok(open("t", "{'namespace':'a','count':2,'number_at':'reserve'}"));
    ok(server.post("/v1/transactions/t/void", ""));

    String names = "first_id last_id issued cancelled voided unexplained";
    assertEquals("T/26-27/042 T/26-27/046 2 1 2 0", totals("from=2026-12-01&to=2026-12-31", names));
    assertEquals(
        "T/26-27/040 T/26-27/041 1 1 0 39", totals("from=2026-11-01&to=2026-11-30", names));
    assertEquals(
        3, server.get(GAPS + "?from=2026-12-01", "Accept", "text/csv").body().lines().count());
    assertProblem(server.get(GAPS + "?from=2026-12-02&to=2026-12-01"), 422, "request_invalid");
  }

  @Test
  void numbersWithoutADateCountOnEveryDayBetweenTheirNeighbours() throws Exception {
    gapless("a", "{seq}", "'start':10", "'step':10");
    record("10 2026-01-31", "30", "50 2026-03-01");

    String names = "issued unexplained undated";
    assertEquals("0 0 0", totals("to=2026-01-30", names));
    assertEquals("1 2 1", totals("to=2026-01-31", names));
    assertEquals("0 2 1", totals("from=2026-02-01&to=2026-02-28", names));
    assertEquals("0 0 0", totals("from=2026-03-02", names));
  }

  @Test
  void datesReachIntoEveryPeriodUnlessOneIsGiven() throws Exception {
    gapless("a", "{date:yyyy}-{seq}", YEARLY);
    record("2025-1 2025-12-30", "2025-2 2026-01-02", "2026-1 2026-01-05");

    String names = "period issued first_id complete";
    assertEquals("null 1 2025-1 true", totals("to=2025-12-31", names));
    assertEquals("null 2 null false", totals("from=2026-01-01", names));
    assertEquals("2025 1 2025-2 true", totals("from=2026-01-01&period=2025", names));
  }

  @Test
  void aReportCoversAllSeriesInOrder() throws Exception {
    gapless("a", "{series}/{date:yyyy}/{seq}", YEARLY);
    record("C/2026/2", "A/2026/2", "A/2026/4", "B/2025/3", "B/2026/2");

    assertEquals("null 4 4", totals("limit=1", "series issued unexplained"));
    for (int limit = 1; limit <= 5; limit++) {
      assertEquals(
          List.of("A A/2026/1", "A A/2026/3", "B B/2025/1", "B B/2026/1", "C C/2026/1"),
          gaps("period=all&limit=" + limit, "series first"));
    }
    assertEquals(List.of("A/2026/1", "A/2026/3"), gaps("series=A&limit=1", "first"));
    assertEquals(
        "page_token_invalid", server.get(GAPS + "?page_token=A~1").json().path("code").asString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"separate", "shared"})
  void anUnknownSeriesIsRefusedWithTheKnownOnes(String counter) throws Exception {
    gapless("a", "{series}/{seq}", "'series_counter':'" + counter + "'");
    record("INV/2", "CN/3");

    Reply reply = server.get(GAPS + "?series=IVN");

    assertProblem(reply, 422, "series_invalid");
    assertTrue(reply.body().contains("only CN, INV"), reply::body);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1_100})
  void aReportOfSeveralSlicesCountsEachNumberOnce(int series) throws Exception {
    gapless("a", "{series}/{seq}");
    for (int first = 0; first < 5_500; first += 500) {
      record(
          IntStream.range(first, first + 500)
              .mapToObj(i -> "%d/%d 2026-03-01".formatted(i % series, 3 * (i / series + 1)))
              .toArray(String[]::new));
    }

    for (String query : List.of("limit=1000", "from=2026-03-01")) {
      assertEquals("5500 11000 0", totals(query, "issued unexplained undated"));
      List<String> listed = gaps(query, "first");
      assertEquals(5_500, listed.size());
      assertEquals(5_500, Set.copyOf(listed).size());
    }
  }
}
