package io.tidemark.node.log;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ScanThreadTest {

  private final Semaphore begun = new Semaphore(0);
  private final CompletableFuture<String> finish = new CompletableFuture<>();
  private final List<CompletableFuture<Result<String>>> pending = new ArrayList<>();
  private ScanThread scans = new ScanThread(Duration.ofMinutes(5));

  @AfterEach
  void stop() {
    finish.complete("done");
    scans.close();
  }

  private static Caller caller(String tenant, String principal) {
    return new RequestContext(new TenantId(tenant), principal, "r-1").caller();
  }

  /** Starts a scan that lasts until {@link #finish}, and returns once it runs or waits. */
  private void start(Caller caller) {
    CompletableFuture<Result<String>> result = new CompletableFuture<>();
    Supplier<String> scan =
        () -> {
          begun.release();
          return finish.join();
        };
    Thread request = Thread.ofVirtual().start(() -> result.complete(scans.run(caller, scan)));
    if (pending.isEmpty()) {
      begun.acquireUninterruptibly();
    } else {
      await()
          .pollInterval(Duration.ofMillis(1))
          .atMost(Duration.ofMinutes(1))
          .until(() -> request.getState() == Thread.State.TIMED_WAITING);
    }
    pending.add(result);
  }

  private static void assertRefused(Problem.Code code, String cause, Result<?> result) {
    Result.Failure<?> failure = assertInstanceOf(Result.Failure.class, result);
    assertEquals(code, failure.problem().code());
    assertTrue(failure.problem().detail().contains(cause), failure::toString);
  }

  private void assertOverloaded(String cause, Caller caller) {
    assertRefused(Problem.Code.OVERLOADED, cause, scans.run(caller, () -> "ran"));
  }

  @Test
  void scansShareOnePlatformThreadThatSurvivesTheirExceptions() {
    Result<Thread> first = scans.run(Caller.ANYONE, Thread::currentThread);
    assertThrows(
        NumberFormatException.class, () -> scans.run(Caller.ANYONE, () -> Long.parseLong("x")));
    assertEquals(first, scans.runOwn(Thread::currentThread));
    assertEquals(Result.of(false), scans.runOwn(() -> Thread.currentThread().isVirtual()));
  }

  @Test
  void neitherACallerNorATenantCanFillTheQueue() {
    while (pending.size() < ScanThread.PER_PRINCIPAL_MAX) {
      start(caller("shop", "ann"));
    }
    assertOverloaded("this caller", caller("shop", "ann"));
    while (pending.size() < ScanThread.PER_TENANT_MAX) {
      start(caller("shop", "p" + pending.size()));
    }
    assertOverloaded("this tenant", caller("shop", "bob"));
    while (pending.size() < ScanThread.SCANS_MAX) {
      start(caller("t" + pending.size(), "p" + pending.size()));
    }
    assertOverloaded("there are already", caller("outlet", "eve"));

    finish.complete("done");
    pending.forEach(result -> assertEquals(Result.of("done"), result.join()));
    assertEquals(Result.of("ran"), scans.run(caller("shop", "ann"), () -> "ran"));
  }

  @Test
  void aScanThatCannotBeginInTimeIsRefused() {
    scans = new ScanThread(Duration.ofMillis(1));
    start(caller("shop", "ann"));
    assertOverloaded("waited", caller("outlet", "bob"));
  }

  @Test
  void closingLetsTheRunningScanEndAndRefusesTheWaitingOnes() {
    start(Caller.ANYONE);
    start(Caller.ANYONE);
    scans.close();
    finish.complete("done");
    assertEquals(Result.of("done"), pending.getFirst().join());
    assertRefused(Problem.Code.DRAINING, "stopping", pending.getLast().join());
  }
}
