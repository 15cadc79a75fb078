package io.tidemark.node.issue.sequence;

import static io.tidemark.node.issue.TestingNode.key;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.issue.sequence.BusyCounters.State;
import io.tidemark.node.log.TestingTicker;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BusyCountersTest {

  private static final NamespaceKey CHAT = key("chat");

  private final TestingTicker ticker = new TestingTicker();
  private int level = FeatureLevel.LATEST;
  private final BusyCounters counters = new BusyCounters(() -> level, ticker);

  @Test
  void aCounterIsBusyAfterThreeSecondsAtOverAHundredRequestsASecond() {
    assertFalse(getsBusy(375, 8));
    assertTrue(getsBusy(2, 8));
  }

  @Test
  void justBelowThatRateItNeverIs() {
    assertFalse(getsBusy(10_000, 11));
  }

  @Test
  void burstsDoNotCount() {
    for (int burst = 0; burst < 20; burst++) {
      assertFalse(getsBusy(1_000, 1));
      assertFalse(getsBusy(20, 100));
    }
  }

  @Test
  void aBusyCounterIsQuietASecondAfterItsLastRequest() {
    assertTrue(getsBusy(4_000, 1));

    ticker.advanceMillis(1_000);

    assertEquals(State.QUIET, counters.stateOf(CHAT));
  }

  @Test
  void amongManyQuietCountersOnlyTheBusyOnesAreFound() {
    Random random = new Random(1);
    List<NamespaceKey> busy = IntStream.range(0, 50).mapToObj(i -> key("busy-" + i)).toList();
    for (int millis = 0; millis < 4_000; millis++) {
      for (int i = 0; i < 40; i++) {
        NamespaceKey quiet = key("quiet-" + random.nextInt(10_000));
        counters.record(quiet);
        assertEquals(State.QUIET, counters.stateOf(quiet));
      }
      for (int i = 0; i < 10; i++) {
        counters.record(busy.get((millis * 10 + i) % busy.size()));
      }
      ticker.advanceMillis(1);
    }

    busy.forEach(key -> assertEquals(State.BUSY, counters.stateOf(key), key::toString));
  }

  @Test
  void aCounterThatTheLeaderHoldsGoesThereForAWhile() {
    counters.heldByLeader(CHAT);
    assertFalse(getsBusy(4, 1_000));
    assertEquals(State.HELD, counters.stateOf(CHAT));

    ticker.advanceMillis(1_000);

    assertEquals(State.QUIET, counters.stateOf(CHAT));
  }

  @Test
  void everyCounterGoesToTheLeaderUntilTheUpgradeIsFinished() {
    level = FeatureLevel.SERVED_MIN;
    assertEquals(State.BUSY, counters.stateOf(CHAT));

    level = FeatureLevel.DIRECT_INCREMENTS;
    assertEquals(State.QUIET, counters.stateOf(CHAT));
  }

  private boolean getsBusy(int requests, long pauseMillis) {
    boolean busy = false;
    for (int i = 0; i < requests; i++) {
      busy |= counters.stateOf(CHAT) == State.BUSY;
      counters.record(CHAT);
      ticker.advanceMillis(pauseMillis);
    }
    return busy;
  }
}
