package io.tidemark.node.log;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

final class ScanThreadTest {

  private final Semaphore begun = new Semaphore(0);
  private final CompletableFuture<String> finish = new CompletableFuture<>();
  private final List<CompletableFuture<String>> pending = new ArrayList<>();
  private ScanThread scans = new ScanThread(Duration.ofMinutes(5));

  @AfterEach
  void stop() {
    finish.complete("done");
    scans.close();
  }

  private static RequestContext caller(String tenant, String principal) {
    return new RequestContext(new TenantId(tenant), principal, "r-1");
  }

  /** Starts a scan that lasts until {@link #finish}, and returns once it runs or waits. */
  private void start(RequestContext caller) {
    CompletableFuture<String> result = new CompletableFuture<>();
    Supplier<String> scan =
        () -> {
          begun.release();
          return finish.join();
        };
    Thread request =
        Thread.ofVirtual()
            .start(() -> result.completeAsync(() -> scans.run(caller, scan), Runnable::run));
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

  private static void assertRefused(Problem.Code code, String cause, Executable call) {
    Problem problem = problemOf(call);
    assertEquals(code, problem.code());
    assertTrue(problem.detail().contains(cause), problem::toString);
  }

  private void assertOverloaded(String cause, RequestContext caller) {
    assertRefused(Problem.Code.OVERLOADED, cause, () -> scans.run(caller, () -> "ran"));
  }

  @Test
  void scansShareOnePlatformThreadThatSurvivesTheirExceptions() {
    Thread first = scans.run(RequestContext.ofNode(), Thread::currentThread);
    assertThrows(
        NumberFormatException.class,
        () -> scans.run(RequestContext.ofNode(), () -> Long.parseLong("x")));
    assertEquals(first, scans.runOwn(Thread::currentThread));
    assertEquals(false, scans.runOwn(() -> Thread.currentThread().isVirtual()));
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
    pending.forEach(result -> assertEquals("done", result.join()));
    assertEquals("ran", scans.run(caller("shop", "ann"), () -> "ran"));
  }

  @Test
  void aScanThatCannotBeginInTimeIsRefused() {
    scans = new ScanThread(Duration.ofMillis(1));
    start(caller("shop", "ann"));
    assertOverloaded("waited", caller("outlet", "bob"));
  }

  @Test
  void closingLetsTheRunningScanEndAndRefusesTheWaitingOnes() {
    start(RequestContext.ofNode());
    start(RequestContext.ofNode());
    scans.close();
    finish.complete("done");
    assertEquals("done", pending.getFirst().join());
    assertRefused(Problem.Code.DRAINING, "stopping", () -> get(pending.getLast()));
  }

  @Test
  void aScanCanRefuseItsRequest() {
    Supplier<String> scan =
        () -> {
          throw ProblemException.invalidPageToken("x");
        };
    assertRefused(
        Problem.Code.PAGE_TOKEN_INVALID, "'x'", () -> scans.run(RequestContext.ofNode(), scan));
  }
}
