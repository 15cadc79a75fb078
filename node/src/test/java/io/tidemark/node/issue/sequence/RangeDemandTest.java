package io.tidemark.node.issue.sequence;

import static io.tidemark.node.issue.TestingNode.id;
import static io.tidemark.node.issue.TestingNode.ids;
import static io.tidemark.node.issue.TestingNode.problem;
import static io.tidemark.property.Property.forAll;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.TestingCluster;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.service.request.Problem;
import io.tidemark.property.Inputs;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How much a node reserves of a sequence in mode {@code range}, and when. */
final class RangeDemandTest {

  private final TestingNode node = new TestingNode();

  private RangeGenerator generator(SequenceRule rule) {
    return generator(node, node.put("orders", rule), rule);
  }

  private static RangeGenerator generator(
      TestingNode on, NamespaceRecord namespace, SequenceRule rule) {
    return new RangeGenerator(namespace, rule, PeriodCalendar.of(rule).orElseThrow(), on.context);
  }

  private List<LineCommand.ReserveRange> reservations() {
    return node.log.submitted(LineCommand.ReserveRange.class);
  }

  /** One request per minute for an hour, sent to the nodes in turn. */
  @ParameterizedTest
  @EnumSource(names = {"RANGE", "MONOTONIC"})
  void aRarelyUsedSequenceHasNoGapsOnAnyNode(SequenceMode mode) {
    for (int nodes = 1; nodes <= 3; nodes++) {
      TestingCluster cluster = new TestingCluster();
      NamespaceRecord namespace =
          cluster.node(1).put("orders", NamespaceRule.of(SequenceRule.DEFAULT.withMode(mode)));
      List<IdGenerators> generators =
          cluster.nodes.stream()
              .map(on -> new IdGenerators(on.context, on::live, TestingClock.START_MILLIS))
              .toList();
      for (int minute = 0; minute < 60; minute++) {
        int target = minute % nodes;
        IdGenerator generator =
            Objects.requireNonNull(generators.get(target).ofNamespace(namespace.key()));
        assertEquals(
            Integer.toString(minute + 1), id(cluster.nodes.get(target).issue(generator, 1)));
        for (int tenSeconds = 0; tenSeconds < 6; tenSeconds++) {
          cluster.passMillis(10_000);
          generators.forEach(IdGenerators::sweep);
        }
      }
    }
  }

  @Test
  void everyValueOfASmallSequenceIsAvailableOnAnyNode() {
    TestingCluster cluster = new TestingCluster();
    SequenceRule rule =
        SequenceRule.plain(
            SequenceMode.RANGE, 1, 1, 50, new RangeSize(100, SequenceRule.RANGE_SIZE_MAX));
    NamespaceRecord namespace = cluster.node(1).put("orders", rule);
    RangeGenerator first = generator(cluster.node(1), namespace, rule);
    for (int request = 1; request <= 20; request++) {
      assertEquals(Integer.toString(request), id(cluster.node(1).issue(first, 1)));
    }
    RangeGenerator second = generator(cluster.node(2), namespace, rule);
    assertEquals(30, ids(cluster.node(2).issue(second, 30)).size());
    assertEquals(Problem.Code.SEQUENCE_EXHAUSTED, problem(cluster.node(1).issue(first, 1)).code());
  }

  /** A busy node takes no more than its share of the remaining values, whatever the demand. */
  @Test
  void aBusyNodeLeavesMostOfALineToTheOthers() {
    RangeGenerator generator =
        generator(
            SequenceRule.plain(
                SequenceMode.RANGE, 1, 1, 33_000, new RangeSize(100, SequenceRule.RANGE_SIZE_MAX)));
    for (int batch = 0; batch < 10; batch++) {
      ids(node.issue(generator, 1_000));
    }
    assertTrue(generator.remaining() > 0);
    assertTrue(generator.remaining() <= 2 * 2_000, "held " + generator.remaining());
  }

  @Test
  void theFirstReservationIsAsLargeAsTheRequestAndASteadyRateIsCoveredForTenSeconds() {
    RangeGenerator generator = generator(SequenceRule.DEFAULT);
    assertEquals("1", id(node.issue(generator, 1)));
    assertEquals(1, reservations().getFirst().countWanted());

    for (int second = 0; second < 60; second++) {
      node.ticker.advanceMillis(1_000);
      ids(node.issue(generator, 500));
    }
    long wanted = reservations().getLast().countWanted();
    // Batches are counted up to a quarter further back, and the current one is waiting.
    assertTrue(wanted >= 4_000 && wanted <= 7_000, "500 a second got " + wanted);
  }

  @Test
  void oneLargeBatchIsNotMistakenForARate() {
    RangeGenerator generator = generator(SequenceRule.DEFAULT);
    node.ticker.advanceMillis(2);
    assertEquals(10_000, ids(node.issue(generator, 10_000)).size());
    assertEquals(10_000, reservations().getFirst().countWanted());
  }

  @Test
  void reservationsShrinkWhenDemandDrops() {
    RangeGenerator generator = generator(SequenceRule.DEFAULT);
    for (int second = 0; second < 20; second++) {
      node.ticker.advanceMillis(1_000);
      ids(node.issue(generator, 5_000));
    }
    assertTrue(reservations().getLast().countWanted() >= 40_000);
    int reserved = reservations().size();
    node.ticker.advanceMillis(120_000);
    for (int request = 0; request < 100; request++) {
      node.ticker.advanceMillis(1_000);
      ids(node.issue(generator, 1));
    }
    assertEquals(reserved, reservations().size(), "the held values are kept, and suffice");
  }

  @Test
  void holdsEnoughForTenSecondsOfBatchesWithoutALeader() {
    forAll(
        200,
        any -> {
          List<Integer> counts = any.list(1, 40, () -> any.intIn(2, 10_000));
          int millisBetween = any.intIn(1, 20_000);

          TestingNode fresh = new TestingNode();
          RangeGenerator generator =
              generator(fresh, fresh.put("orders", SequenceRule.DEFAULT), SequenceRule.DEFAULT);
          int lately = 1 + (int) (fresh.limits.get(Limit.DEMAND_MILLIS) / millisBetween);
          for (int i = 0; i < counts.size(); i++) {
            fresh.ticker.advanceMillis(millisBetween);
            ids(fresh.issue(generator, counts.get(i)));
            List<Integer> recent = counts.subList(Math.max(0, i + 1 - lately), i + 1);
            int needed =
                recent.size() < Demand.BUSY_REQUESTS ? 0 : recent.stream().mapToInt(c -> c).sum();
            assertTrue(
                generator.remaining() >= needed, generator.remaining() + " held of " + needed);
          }
        });
  }

  @Test
  void aBusySequenceHoldsAsManyValuesAsItIssuedInTenSeconds() {
    forAll(
        200,
        any -> {
          List<Integer> counts = any.list(60, 60, () -> count(any));
          List<Integer> gaps = any.list(60, 60, () -> any.intIn(1, 15_000));

          TestingNode fresh = new TestingNode();
          RangeGenerator generator =
              generator(fresh, fresh.put("orders", SequenceRule.DEFAULT), SequenceRule.DEFAULT);
          for (int i = 0; i < counts.size(); i++) {
            fresh.ticker.advanceMillis(gaps.get(i));
            ids(fresh.issue(generator, counts.get(i)));
          }
          long needed = 0;
          long ago = 0;
          int requests = 0;
          for (int i = counts.size() - 1;
              i >= 0 && ago <= fresh.limits.get(Limit.DEMAND_MILLIS);
              i--) {
            needed += counts.get(i);
            ago += gaps.get(i);
            requests++;
          }
          boolean covered = requests < Demand.BUSY_REQUESTS || generator.remaining() >= needed;
          assertTrue(covered, generator.remaining() + " held of " + needed);
        });
  }

  /** Mostly single IDs, like most callers. */
  private static int count(Inputs any) {
    return any.oneIn(5) ? any.intIn(2, 2_000) : 1;
  }

  @Test
  void singleIdsBesideABatchAreCoveredToo() {
    RangeGenerator generator = generator(SequenceRule.DEFAULT);
    for (int single = 0; single < 8; single++) {
      node.ticker.advanceMillis(900);
      ids(node.issue(generator, 1));
    }
    ids(node.issue(generator, 100));
    node.log.always(Fate.REFUSE);
    ids(generator.tryIssue(100));
    for (int single = 0; single < 8; single++) {
      ids(generator.tryIssue(1));
    }
  }

  @Test
  void sizesStayWithinTheRulesBound() {
    forAll(
        50,
        any -> {
          List<Integer> counts = any.list(0, 30, () -> any.intIn(1, 3_000));
          int millisBetween = any.intIn(1, 2_000);

          TestingNode fresh = new TestingNode();
          SequenceRule rule =
              SequenceRule.plain(
                  SequenceMode.RANGE, 1, 1, SequenceRule.VALUE_MAX, new RangeSize(50, 1_000));
          RangeGenerator generator = generator(fresh, fresh.put("orders", rule), rule);
          long expected = 0;
          for (int count : counts) {
            fresh.ticker.advanceMillis(millisBetween);
            List<String> ids = ids(fresh.issue(generator, count));
            assertEquals(count, ids.size());
            assertTrue(Long.parseLong(ids.getFirst()) > expected, "values rise");
            expected = Long.parseLong(ids.getLast());
          }
          for (LineCommand.ReserveRange target :
              fresh.log.submitted(LineCommand.ReserveRange.class)) {
            assertTrue(target.countWanted() <= 1_000, "asked " + target);
          }
        });
  }

  @Test
  void batchesThatArriveDuringAReservationAreCoveredByTheNext() {
    RangeGenerator generator =
        generator(
            SequenceRule.plain(
                SequenceMode.RANGE, 1, 1, SequenceRule.VALUE_MAX, new RangeSize(100, 4_000)));
    for (int request = 0; request < Demand.BUSY_REQUESTS; request++) {
      ids(node.issue(generator, 4_000));
    }
    assertTrue(generator.remaining() >= 4_000);
    node.log.next(Fate.HOLD);
    while (generator.remaining() >= 1_000) {
      ids(generator.tryIssue(1_000));
    }
    await().until(() -> node.log.held() == 1);
    node.log.release(0);
    assertTrue(generator.remaining() >= 4_000, "held " + generator.remaining());
    assertEquals(0, node.log.held());
  }

  /** The nodes' monotonic clock overflows ten seconds after its start. */
  @Test
  void batchesBeforeAnOverflowOfTheMonotonicClockAreRemembered() {
    RangeGenerator generator = generator(SequenceRule.DEFAULT);
    node.ticker.advanceMillis(9_000);
    assertTrue(node.ticker.nanos() > 0);
    for (int batch = 0; batch < 4; batch++) {
      ids(node.issue(generator, 5_000));
    }
    node.ticker.advanceMillis(2_000);
    assertTrue(node.ticker.nanos() < 0);
    ids(node.issue(generator, 5_000));
    assertTrue(generator.remaining() >= 25_000, "held " + generator.remaining());
  }
}
