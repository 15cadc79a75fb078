package io.tidemark.node.issue;

import static io.tidemark.node.issue.TestingNode.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.node.issue.sequence.Demand;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.TestingClock;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ResumeWatchTest {

  private final TestingNode node = new TestingNode();
  private final IdGenerators generators =
      new IdGenerators(node.context, node::live, TestingClock.START_MILLIS);
  private final ResumeWatch watch = new ResumeWatch(generators, node.clock, node.ticker);

  @Test
  void aLeapOfTheClockDropsTheHeldValuesForGood() {
    long mark = holdValues();

    node.clock.stepMillis(ResumeWatch.LEAP_MILLIS_MIN);
    watch.poll();

    assertEquals(0, generators.sequenceValuesHeld());
    assertTrue(Long.parseLong(id(node.issue(sequence(), 1))) >= mark);
  }

  @ParameterizedTest
  @EnumSource(names = {"UUID7", "SNOWFLAKE"})
  void afterALeapNothingIsStampedUntilANewWindowIsCommitted(Kind kind) {
    IdGenerator generator = Objects.requireNonNull(generators.ofKind(kind));
    assertNotNull(id(node.issue(generator, 1)));

    node.clock.stepMillis(ResumeWatch.LEAP_MILLIS_MIN);
    watch.poll();
    node.log.next(Fate.HOLD);

    assertNull(generator.tryIssue(1));
    node.log.release(0);
    assertNotNull(id(node.issue(generator, 1)));
    assertEquals(List.of(), node.faults.causes());
  }

  @Test
  void aSuspendedLaptopIsNotTakenForAnImage() {
    holdValues();
    IdGenerator before = sequence();

    node.ticker.advanceMillis(8 * 3_600_000);
    node.clock.stepMillis(8 * 3_600_000);
    watch.poll();

    assertFalse(before.isDropped());
    assertEquals(List.of(), node.faults.causes());
  }

  /** Returns the high-water mark. */
  private long holdValues() {
    var namespace = node.put("orders", SequenceRule.DEFAULT);
    for (int request = 0; request <= Demand.BUSY_REQUESTS; request++) {
      assertNotNull(id(node.issue(sequence(), 1)));
    }
    assertTrue(generators.sequenceValuesHeld() > 0);
    return node.highWaterMark(namespace);
  }

  private IdGenerator sequence() {
    return Objects.requireNonNull(generators.ofNamespace(TestingNode.key("orders")));
  }
}
