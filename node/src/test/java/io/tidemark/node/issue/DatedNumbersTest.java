package io.tidemark.node.issue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.issue.sequence.Demand;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes number documents of a past month and of the current one. */
class DatedNumbersTest {

  private static final long DAY = 86_400_000;
  private static final NamespaceKey INVOICES = TestingNode.key("invoices");
  private static final long DECEMBER = Instant.parse("2026-12-01T00:00:00Z").toEpochMilli();

  private final TestingCluster cluster = new TestingCluster();
  private final List<IdGenerators> generators = new ArrayList<>();
  private long nowMillis = TestingClock.START_MILLIS;

  DatedNumbersTest() {
    for (TestingNode node : cluster.nodes) {
      generators.add(new IdGenerators(node.context, node::live, TestingClock.START_MILLIS));
    }
  }

  private static SequenceRule monthly(SequenceMode mode) {
    return SequenceRule.DEFAULT
        .withMode(mode)
        .withTemplate("{date:yyyy-MM}/{seq}", Reset.MONTHLY, "UTC")
        .withLate(5 * DAY);
  }

  private void passUntil(long millis) {
    cluster.passMillis(millis - nowMillis);
    nowMillis = millis;
  }

  private @Nullable Result<List<String>> issueDated(int node, String date) {
    IdGenerators target = generators.get(node - 1);
    DocumentDate day = DocumentDate.parse(date).orElseThrow();
    return TestingNode.get(
        TestingNode.later(
            () -> target.dated().issue(INVOICES, day, "", 1, () -> issueUndated(node))));
  }

  private Result<List<String>> issueUndated(int node) {
    IdGenerator generator = generators.get(node - 1).ofNamespace(INVOICES);
    if (generator == null) {
      throw new AssertionError("no such namespace");
    }
    return cluster.node(node).issue(generator, 1);
  }

  private String issued(int node, String date) {
    return TestingNode.id(issueDated(node, date));
  }

  private Problem refused(int node, String date) {
    return TestingNode.problem(issueDated(node, date));
  }

  @ParameterizedTest
  @EnumSource(names = {"RANGE", "MONOTONIC"})
  void aPastMonthContinuesOnEveryNodeUntilItCloses(SequenceMode mode) {
    cluster.node(1).put("invoices", monthly(mode));
    passUntil(DECEMBER - DAY);
    assertEquals("2026-11/1", TestingNode.id(issueUndated(1)));
    passUntil(DECEMBER + 1_000);
    long before = value(issued(1, "2026-11-30"));
    assertTrue(before > 1, "no ID repeats");
    assertEquals("2026-11/" + (before + 1), issued(2, "2026-11-01"));
    assertEquals("2026-11/" + (before + 2), issued(3, "2026-11-30"));
    assertTrue(issued(1, "2026-12-01").startsWith("2026-12/"));
    passUntil(DECEMBER + 5 * DAY - 1);
    assertEquals("2026-11/" + (before + 3), issued(1, "2026-11-30"));
    passUntil(DECEMBER + 5 * DAY);
    for (int node = 1; node <= 3; node++) {
      Problem closed = refused(node, "2026-11-30");
      assertEquals(Problem.Code.PERIOD_NOT_OPEN, closed.code());
      assertFalse(closed.retryable());
      assertTrue(closed.detail().contains("kept open until 2026-12-06"), closed.detail());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-03-29T02", "2027-03-28T02"})
  void anHourThatDaylightSavingSkipsIsRefusedAsSuch(String hour) {
    cluster
        .node(1)
        .put(
            "invoices",
            SequenceRule.DEFAULT.withTemplate(
                "{date:yyyyMMddHH}/{seq}", Reset.HOURLY, "Europe/Berlin"));
    String detail = refused(1, hour).detail();
    assertTrue(
        detail.startsWith("period %s does not exist in zone Europe/Berlin".formatted(hour)),
        detail);
    assertTrue(detail.contains(hour.replace("T02", "T01:00:00Z")), detail);
  }

  @ParameterizedTest
  @EnumSource(names = {"RANGE", "MONOTONIC"})
  void anExhaustedPeriodReportsTheTemplatesWidth(SequenceMode mode) {
    cluster
        .node(1)
        .put(
            "invoices", monthly(mode).withTemplate("{date:yyyy-MM}/{seq:1}", Reset.MONTHLY, "UTC"));
    passUntil(DECEMBER - DAY);
    for (int i = 0; i < 9; i++) {
      TestingNode.id(issueUndated(1));
    }
    String present = TestingNode.problem(issueUndated(1)).detail();
    passUntil(DECEMBER + DAY);
    for (String detail : List.of(present, refused(2, "2026-11-30").detail())) {
      assertTrue(detail.contains("up to 9, the most that fits the width in its template"), detail);
      assertFalse(detail.contains("max"), detail);
    }
  }

  private static long value(String id) {
    return Long.parseLong(id.substring(id.indexOf('/') + 1));
  }

  @Test
  void aDateInTheCurrentMonthIsServedFromMemory() {
    cluster.node(1).put("invoices", monthly(SequenceMode.RANGE));
    passUntil(DECEMBER + DAY);
    for (int value = 1; value <= Demand.BUSY_REQUESTS; value++) {
      assertEquals("2026-12/" + value, TestingNode.id(issueUndated(1)));
    }
    int reserved = cluster.node(1).log.submitted(LineCommand.ReserveRange.class).size();
    assertEquals("2026-12/6", issued(1, "2026-12-31"));
    assertEquals(reserved, cluster.node(1).log.submitted(LineCommand.ReserveRange.class).size());
  }

  @Test
  void aMonthThatHasNotBegunHasNoNumbers() {
    cluster.node(1).put("invoices", monthly(SequenceMode.RANGE));
    passUntil(DECEMBER - DAY);
    Problem early = refused(1, "2026-12-01");
    assertEquals(Problem.Code.PERIOD_NOT_OPEN, early.code());
    assertFalse(early.retryable());
  }

  @Test
  void theErrorForAClosedPeriodExplainsHowToKeepItOpen() {
    cluster.node(1).put("invoices", monthly(SequenceMode.RANGE).withLate(0));
    passUntil(DECEMBER + DAY);
    Problem closed = refused(1, "2026-11-30");
    assertEquals(Problem.Code.PERIOD_NOT_OPEN, closed.code());
    assertTrue(closed.detail().contains("late"), closed.detail());
    assertEquals(List.of(), cluster.node(1).log.submitted(LineCommand.ReserveRange.class));
  }

  @Test
  void aFiscalYearIsFoundByAnyOfItsDays() {
    cluster
        .node(1)
        .put(
            "invoices",
            SequenceRule.DEFAULT
                .withTemplate("{date:FF-ff}/{seq}", Reset.YEARLY, "Asia/Kolkata")
                .withYearStart(new YearStart(4, 1))
                .withLate(30 * DAY));
    passUntil(Instant.parse("2027-04-02T00:00:00Z").toEpochMilli());
    assertEquals("26-27/1", issued(1, "2026-04-01"));
    assertEquals("26-27/2", issued(2, "2027-03-31"));
    assertEquals("27-28/1", issued(3, "2027-04-01"));
  }

  @Test
  void anHourlyRuleNeedsAnHourAndARuleWithoutPeriodsRejectsDates() {
    cluster
        .node(1)
        .put(
            "invoices",
            SequenceRule.DEFAULT
                .withTemplate("{date:yyyyMMddHH}/{seq}", Reset.HOURLY, "UTC")
                .withLate(DAY));
    passUntil(DECEMBER);
    assertTrue(refused(1, "2026-11-30").detail().contains("2026-11-30T15"));
    assertEquals("2026113015/1", issued(1, "2026-11-30T15"));
    cluster.node(1).put("plain", SequenceRule.DEFAULT);
    DocumentDate day = DocumentDate.parse("2026-11-30").orElseThrow();
    assertEquals(
        Problem.Code.WRONG_KIND,
        TestingNode.problem(
                generators
                    .getFirst()
                    .dated()
                    .issue(TestingNode.key("plain"), day, "", 1, () -> issueUndated(1)))
            .code());
    assertNull(
        generators
            .getFirst()
            .dated()
            .issue(TestingNode.key("nobody"), day, "", 1, () -> issueUndated(1)));
  }

  @Test
  void theNumbersOfALostReplyAreBurned() {
    cluster.node(1).put("invoices", monthly(SequenceMode.RANGE));
    passUntil(DECEMBER + DAY);
    cluster.node(1).log.next(FakeLog.Fate.LOSE_REPLY);
    assertEquals(Problem.Code.NO_QUORUM, refused(1, "2026-11-30").code());
    assertEquals("2026-11/2", issued(1, "2026-11-30"));
  }
}
