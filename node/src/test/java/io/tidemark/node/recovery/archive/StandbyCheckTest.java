package io.tidemark.node.recovery.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class StandbyCheckTest {
  private CompletableFuture<StoreProbe.Result> result = new CompletableFuture<>();
  private long millis;
  private int tests;
  private final StandbyCheck check =
      new StandbyCheck(
          () -> {
            tests++;
            return result;
          },
          () -> millis);

  @Test
  void aFaultTakesTwoFailuresAndEndsWithOneSuccess() {
    result.complete(StoreProbe.Result.PASSED);
    assertEquals("", faultAfter(0));
    assertEquals("", faultAfter(StandbyCheck.INTERVAL_MILLIS - 1));
    assertEquals(1, tests);

    result = CompletableFuture.completedFuture(StoreProbe.Result.failed("denied"));
    assertEquals("", faultAfter(1));
    assertEquals("denied", faultAfter(StandbyCheck.RETRY_MILLIS));

    result = CompletableFuture.completedFuture(StoreProbe.Result.PASSED);
    assertEquals("", faultAfter(StandbyCheck.RETRY_MILLIS));
  }

  @Test
  void anotherTestsFailureBringsTheNextOneForward() {
    result.complete(StoreProbe.Result.PASSED);
    assertEquals("", faultAfter(0));

    result = CompletableFuture.completedFuture(StoreProbe.Result.failed("denied"));
    check.hurry();
    assertEquals("", faultAfter(1));
    check.hurry();
    assertEquals("", faultAfter(1));
    assertEquals(2, tests);
    assertEquals("denied", faultAfter(StandbyCheck.RETRY_MILLIS));
  }

  @Test
  void aHungTestIsAFaultAndIsNotRepeated() {
    assertEquals(ArchiveControl.UNTESTED, faultAfter(0));
    assertEquals(StandbyCheck.SILENT, faultAfter(StandbyCheck.TEST_MILLIS_MAX));
    assertEquals(StandbyCheck.SILENT, faultAfter(StandbyCheck.INTERVAL_MILLIS));
    assertEquals(1, tests);
  }

  @Test
  void aNodeThatNeverPassedNeverLooksHealthyAndItsFaultIsShort() {
    result.completeExceptionally(new IllegalStateException("x".repeat(1_000)));
    assertEquals(ArchiveControl.UNTESTED, faultAfter(0));
    assertEquals(StandbyCheck.FAULT_LENGTH_MAX, faultAfter(StandbyCheck.RETRY_MILLIS).length());
  }

  @Test
  void aPassFromBeforeTheLocationsWereKnownDoesNotCount() {
    result.complete(StoreProbe.Result.PASSED);
    assertEquals("", faultAfter(0));

    result = CompletableFuture.completedFuture(StoreProbe.Result.failed("a copy"));
    check.expect(List.of("file:///archive"));
    assertEquals(ArchiveControl.UNTESTED, faultAfter(0));
    check.expect(List.of("file:///archive"));
    assertEquals("a copy", faultAfter(StandbyCheck.RETRY_MILLIS));
  }

  private String faultAfter(long passedMillis) {
    millis += passedMillis;
    check.poll();
    check.poll();
    return check.fault();
  }
}
