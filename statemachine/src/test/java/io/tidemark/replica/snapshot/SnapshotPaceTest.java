package io.tidemark.replica.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotPaceTest {

  private static final SnapshotBounds BOUNDS = new SnapshotBounds(2_000, 1_000_000, 500, 100_000);

  private final SnapshotPace pace = new SnapshotPace(BOUNDS);

  @ParameterizedTest
  @CsvSource({"10, 32", "100, 100", "1000, 256", "5000, 1000"})
  void theLogReplayedAtStartupGrowsMoreSlowlyThanALargeState(long snapshotMib, int logMib) {
    SnapshotPace large = new SnapshotPace(new SnapshotBounds(1_000, 32 << 20, 0, 0));
    large.measured(1, snapshotMib << 20);

    large.applied(0, (logMib << 20) - 1);
    assertFalse(large.isDue(0));
    large.applied(1, 1);
    assertTrue(large.isDue(1));
  }

  @Test
  void aSmallStateIsSnapshottedAfterTheConfiguredNumberOfEntries() {
    pace.began(100);
    applyTo(101, 2_099, 10);
    assertFalse(pace.isDue(2_099));
    applyTo(2_100, 2_100, 10);
    assertTrue(pace.isDue(2_100));
    pace.began(2_100);
    assertFalse(pace.isDue(2_100));
  }

  @Test
  void largeEntriesTriggerASnapshotByTheirSize() {
    pace.began(0);
    applyTo(1, 99, 10_000);
    assertFalse(pace.isDue(99));
    applyTo(100, 100, 10_000);
    assertTrue(pace.isDue(100));
  }

  @Test
  void aLargeStateIsSnapshottedLessOften() {
    pace.began(0);
    pace.measured(1_000_000, 3_000_000);
    applyTo(1, 9_999, 100);
    assertFalse(pace.isDue(9_999));
    assertTrue(pace.isDue(10_000));
    applyTo(10_000, 10_000, 2_000_200);
    assertTrue(pace.isDue(2_000));
  }

  @Test
  void aStateOfLargeRowsIsSnapshottedLessOftenButReplayStaysBounded() {
    pace.began(0);

    pace.measured(1_000, 20_000_000);
    assertFalse(pace.isDue(9_999));
    assertTrue(pace.isDue(10_000));

    pace.measured(1_000, 2_000_000_000);
    assertFalse(pace.isDue(49_999));
    assertTrue(pace.isDue(50_000));
  }

  @Test
  void smallEntriesAreRetainedByCount() {
    applyTo(1, 3_000, 10);
    assertEquals(2_500, pace.purgeable(3_000));
  }

  @Test
  void largeEntriesAreRetainedBySize() {
    applyTo(1, 3_000, 1_000);
    long purgeable = pace.purgeable(3_000);
    assertTrue(purgeable <= 2_900 && purgeable > 2_890, purgeable + "");
    assertEquals(purgeable, pace.purgeable(3_000), "on a second call");
    assertEquals(1_000, pace.purgeable(1_000), "never more than a snapshot covers");
  }

  @Test
  void invalidBoundsAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> new SnapshotBounds(0, 1, 0, 0));
    assertThrows(IllegalArgumentException.class, () -> new SnapshotBounds(1, 0, 0, 0));
    assertThrows(IllegalArgumentException.class, () -> new SnapshotBounds(1, 1, -1, 0));
    assertThrows(IllegalArgumentException.class, () -> new SnapshotBounds(1, 1, 0, -1));
  }

  private void applyTo(long first, long last, int bytes) {
    for (long index = first; index <= last; index++) {
      pace.applied(index, bytes);
    }
  }
}
