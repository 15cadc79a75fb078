package io.tidemark.node.service.request;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.config.NodeLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

final class JobThreadTest {

  private final Semaphore begun = new Semaphore(0);
  private final CompletableFuture<String> finish = new CompletableFuture<>();
  private final List<CompletableFuture<String>> pending = new ArrayList<>();
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private JobThread scans = waitingUpTo(Duration.ofMinutes(5));

  private JobThread waitingUpTo(Duration waitMax) {
    registry.clear();
    LoadControl.Pool pool = new LoadControl(NodeLimits.DEFAULT, () -> 0).scans().pool();
    pool.bindTo(registry, "all");
    return new JobThread("scan", pool, waitMax);
  }

  private double refusals() {
    return registry.get("tidemark.client.refusals").tag("kind", "scan").functionCounter().count();
  }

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
    while (pending.size() < 3) {
      start(caller("shop", "ann"));
    }
    assertOverloaded("its share", caller("shop", "ann"));
    while (pending.size() < 5) {
      start(caller("shop", "p" + pending.size()));
    }
    assertOverloaded("its share", caller("shop", "bob"));
    while (pending.size() < 12) {
      start(caller("t" + pending.size(), "p" + pending.size()));
    }
    assertOverloaded("its share", caller("outlet", "eve"));
    assertEquals(3, refusals());

    finish.complete("done");
    pending.forEach(result -> assertEquals("done", result.join()));
    assertEquals("ran", scans.run(caller("shop", "ann"), () -> "ran"));
  }

  @Test
  void aScanThatCannotBeginInTimeIsRefused() {
    scans = waitingUpTo(Duration.ofMillis(1));
    start(caller("shop", "ann"));
    assertOverloaded("busy", caller("outlet", "bob"));
    assertEquals(1, refusals());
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
