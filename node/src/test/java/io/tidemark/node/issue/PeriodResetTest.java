package io.tidemark.node.issue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Tables;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.sequence.BusyCounters;
import io.tidemark.node.issue.sequence.Demand;
import io.tidemark.node.issue.sequence.MonotonicGenerator;
import io.tidemark.node.issue.sequence.RangeGenerator;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.service.request.Problem;
import io.tidemark.period.Reset;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Three nodes issue one sequence across the end of a period, while one node's clock is stepped. No
 * ID repeats, values reset once, and every ID has the correct label.
 */
class PeriodResetTest {

  private static final long SECOND = 1_000;
  private static final long STEP_MILLIS = 3_600_000;

  /** How far a node's clock is trusted without confirmation by the majority. */
  private static final long TRUST_MILLIS = 4_000;

  private final TestingCluster cluster = new TestingCluster();
  private long trueMillis = TestingClock.START_MILLIS;

  /** A sequence on three nodes, and the IDs that they issued. */
  private final class Driven {
    final PeriodCalendar calendar;
    final List<IdGenerator> generators = new ArrayList<>();
    final Set<String> printed = new HashSet<>();
    final Map<String, TreeSet<Long>> valuesOf = new TreeMap<>();
    final SequenceMode mode;
    private String lastLabel = "";
    private long lastValue;

    Driven(SequenceMode mode, Reset reset, String zone) {
      SequenceRule rule =
          SequenceRule.plain(mode, 1, 1, SequenceRule.VALUE_MAX, new RangeSize(5, 20))
              .withTemplate(template(reset), reset, zone);
      this.mode = mode;
      calendar = PeriodCalendar.of(rule).orElseThrow();
      NamespaceRecord namespace = cluster.node(1).put("orders", rule);
      for (TestingNode node : cluster.nodes) {
        generators.add(
            mode == SequenceMode.RANGE
                ? new RangeGenerator(namespace, rule, calendar, node.context)
                : new MonotonicGenerator(
                    namespace,
                    rule,
                    calendar,
                    node.context,
                    new BusyCounters(() -> FeatureLevel.LATEST, node.ticker)));
      }
    }

    void issueOnAll() {
      for (int i = 0; i < generators.size(); i++) {
        for (String id : TestingNode.ids(cluster.nodes.get(i).issue(generators.get(i), 2))) {
          assertTrue(printed.add(id), () -> id + " came twice");
          String[] parts = id.split("/", -1);
          assertTrue(present().contains(parts[0]), () -> id + " at " + at(trueMillis));
          valuesOf.computeIfAbsent(parts[0], label -> new TreeSet<>()).add(Long.valueOf(parts[1]));
          if (mode == SequenceMode.MONOTONIC) {
            assertRises(parts[0], Long.parseLong(parts[1]));
          }
        }
      }
    }

    /** Holds on every node, whatever its clock reads. */
    private void assertRises(String label, long value) {
      int order = label.compareTo(lastLabel);
      assertTrue(
          order > 0 || (order == 0 && value > lastValue),
          () -> "%s/%d after %s/%d".formatted(label, value, lastLabel, lastValue));
      lastLabel = label;
      lastValue = value;
    }

    /** The labels that are valid now; there are two near the end of a period. */
    private Set<String> present() {
      return Set.copyOf(
          new HashSet<>(
              List.of(
                  calendar.at(trueMillis - TRUST_MILLIS).label().value(),
                  calendar.at(trueMillis + TRUST_MILLIS).label().value())));
    }
  }

  /** Often enough that values are reserved in advance. */
  private static void keepBusy(Driven driven) {
    for (int request = 0; request < Demand.BUSY_REQUESTS; request++) {
      driven.issueOnAll();
    }
  }

  private static String template(Reset reset) {
    return switch (reset) {
      case NONE -> "{seq}";
      case HOURLY -> "{date:yyyy-MM-dd'T'HH}/{seq}";
      case DAILY -> "{date:yyyy-MM-dd}/{seq}";
      case WEEKLY -> "{date:YYYY-'W'ww}/{seq}";
      case MONTHLY -> "{date:yyyy-MM}/{seq}";
      case QUARTERLY -> "{date:yyyy-'Q'Q}/{seq}";
      case YEARLY -> "{date:yyyy}/{seq}";
    };
  }

  private static Instant at(long millis) {
    return Instant.ofEpochMilli(millis);
  }

  private void passMillis(long millis) {
    trueMillis += millis;
    cluster.passMillis(millis);
  }

  @ParameterizedTest
  @CsvSource({
    "RANGE, DAILY, Europe/Berlin, 2026-11-21T23:00:00Z, 2026-11-21, 2026-11-22",
    "MONOTONIC, DAILY, Europe/Berlin, 2026-11-21T23:00:00Z, 2026-11-21, 2026-11-22",
    "RANGE, DAILY, America/New_York, 2026-03-01T05:00:00Z, 2026-02-28, 2026-03-01",
    "RANGE, DAILY, Asia/Kolkata, 2028-02-28T18:30:00Z, 2028-02-28, 2028-02-29",
    "RANGE, DAILY, Europe/Berlin, 2026-03-29T22:00:00Z, 2026-03-29, 2026-03-30",
    "RANGE, DAILY, Europe/Berlin, 2026-10-25T23:00:00Z, 2026-10-25, 2026-10-26",
    "RANGE, HOURLY, Europe/Berlin, 2026-03-29T01:00:00Z, 2026-03-29T01, 2026-03-29T03",
    "RANGE, HOURLY, Europe/Berlin, 2026-10-25T02:00:00Z, 2026-10-25T02, 2026-10-25T03",
    "MONOTONIC, HOURLY, Europe/Berlin, 2026-10-25T02:00:00Z, 2026-10-25T02, 2026-10-25T03",
    "RANGE, WEEKLY, Europe/Berlin, 2027-01-03T23:00:00Z, 2026-W53, 2027-W01",
    "RANGE, MONTHLY, Asia/Kolkata, 2026-07-31T18:30:00Z, 2026-07, 2026-08",
    "RANGE, QUARTERLY, Europe/Berlin, 2026-09-30T22:00:00Z, 2026-Q3, 2026-Q4",
    "RANGE, YEARLY, America/New_York, 2027-01-01T05:00:00Z, 2026, 2027"
  })
  void valuesResetOnceAndNoIdRepeats(
      SequenceMode mode, Reset reset, String zone, String end, String before, String after) {
    Driven driven = new Driven(mode, reset, zone);
    passMillis(Instant.parse(end).toEpochMilli() - 30 * SECOND - trueMillis);
    driven.issueOnAll();
    cluster.node(3).clock.stepMillis(STEP_MILLIS);
    for (int second = 0; second < 60; second++) {
      passMillis(SECOND);
      driven.issueOnAll();
      if (second == 45) {
        cluster.node(3).clock.stepMillis(-2 * STEP_MILLIS);
      }
    }
    assertEquals(Set.of(before, after), driven.valuesOf.keySet());
    driven.valuesOf.forEach((label, values) -> assertEquals(1, values.first(), label));
    assertEquals(61 * 6, driven.printed.size());
  }

  @Test
  void theRepeatedHourInAutumnContinuesItsSequence() {
    Driven driven = new Driven(SequenceMode.RANGE, Reset.HOURLY, "Europe/Berlin");
    passMillis(Instant.parse("2026-10-25T00:59:50Z").toEpochMilli() - trueMillis);
    for (int second = 0; second < 20; second++) {
      passMillis(SECOND);
      driven.issueOnAll();
    }
    assertEquals(Set.of("2026-10-25T02"), driven.valuesOf.keySet());
    assertEquals(20 * 6, driven.printed.size());
  }

  @Test
  void noRequestWaitsAtMidnightBecauseTheNextDayIsPrepared() {
    Driven driven = new Driven(SequenceMode.RANGE, Reset.DAILY, "UTC");
    passMillis(Instant.parse("2026-11-22T00:00:00Z").toEpochMilli() - 10 * SECOND - trueMillis);
    keepBusy(driven);
    driven.issueOnAll();
    passMillis(10 * SECOND);
    for (IdGenerator generator : driven.generators) {
      assertEquals("2026-11-22", TestingNode.id(generator.tryIssue(1)).split("/", -1)[0]);
    }
  }

  @Test
  void anExhaustedDayDoesNotPreventPreparingTheNext() {
    SequenceRule rule =
        SequenceRule.plain(SequenceMode.RANGE, 1, 1, 20, new RangeSize(5, 20))
            .withTemplate(template(Reset.DAILY), Reset.DAILY, "UTC");
    TestingNode node = cluster.node(1);
    IdGenerator generator =
        new RangeGenerator(
            node.put("orders", rule), rule, PeriodCalendar.of(rule).orElseThrow(), node.context);
    passMillis(Instant.parse("2026-11-22T00:00:00Z").toEpochMilli() - 60 * SECOND - trueMillis);
    assertEquals(20, TestingNode.ids(node.issue(generator, 20)).size());
    passMillis(50 * SECOND);
    assertEquals(
        Problem.Code.SEQUENCE_EXHAUSTED, TestingNode.problem(node.issue(generator, 1)).code());
    passMillis(10 * SECOND);
    assertEquals("2026-11-22/1", TestingNode.id(node.issue(generator, 1)));
  }

  /** Happens when the state is nearly full and nothing can be deleted. */
  @Test
  void failingToPrepareTheNextDayDoesNotAffectTheCurrentOne() {
    Driven driven = new Driven(SequenceMode.RANGE, Reset.DAILY, "UTC");
    passMillis(Instant.parse("2026-11-22T00:00:00Z").toEpochMilli() - 60 * SECOND - trueMillis);
    keepBusy(driven);
    cluster.node(1).log.store().writeOnly(PeriodResetTest::allowNoMoreRows);
    for (int second = 0; second < 59; second++) {
      passMillis(SECOND);
      driven.issueOnAll();
    }
    assertEquals(Set.of("2026-11-21"), driven.valuesOf.keySet());
  }

  private static void allowNoMoreRows(Tables tables) {
    ClusterRecord now = tables.cluster();
    tables.putCluster(
        new ClusterRecord(
            now.clusterId(),
            now.epoch(),
            now.featureLevel(),
            now.applied(),
            now.replicatedTimeMillis(),
            now.nextIncarnation(),
            now.nextNamespaceNumber(),
            now.rows(),
            now.rows(),
            now.members(),
            now.clockMillis(),
            now.current(),
            now.secret(),
            now.lineage(),
            now.floor()));
  }

  /** A rejection for the previous day does not apply to the new one. */
  @Test
  void aDayExhaustedByOtherNodesDoesNotExhaustTheNext() {
    SequenceRule rule =
        SequenceRule.plain(SequenceMode.RANGE, 1, 1, 40, new RangeSize(20, 20))
            .withTemplate(template(Reset.DAILY), Reset.DAILY, "UTC");
    NamespaceRecord namespace = cluster.node(1).put("orders", rule);
    PeriodCalendar calendar = PeriodCalendar.of(rule).orElseThrow();
    TestingNode late = cluster.node(2);
    IdGenerator first = new RangeGenerator(namespace, rule, calendar, cluster.node(1).context);
    IdGenerator second = new RangeGenerator(namespace, rule, calendar, late.context);
    passMillis(Instant.parse("2026-11-22T00:00:00Z").toEpochMilli() - 100 - trueMillis);
    assertEquals(40, TestingNode.ids(cluster.node(1).issue(first, 40)).size());
    assertEquals(
        Problem.Code.SEQUENCE_EXHAUSTED, TestingNode.problem(late.issue(second, 1)).code());
    passMillis(100);
    assertEquals("2026-11-22", TestingNode.id(late.issue(second, 1)).split("/", -1)[0]);
  }

  @Test
  void heldValuesOfAPastDayAreSealedAndNeverIssued() {
    Driven driven = new Driven(SequenceMode.RANGE, Reset.DAILY, "UTC");
    passMillis(Instant.parse("2026-11-22T00:00:00Z").toEpochMilli() - 30 * SECOND - trueMillis);
    keepBusy(driven);
    assertTrue(driven.generators.getFirst().remaining() > 0);
    cluster.nodes.forEach(node -> node.log.always(FakeLog.Fate.REFUSE));
    passMillis(40 * SECOND);
    assertNull(driven.generators.getFirst().tryIssue(1));
    assertEquals(0, driven.generators.getFirst().remaining());
  }
}
