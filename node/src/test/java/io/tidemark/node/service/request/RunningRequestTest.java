package io.tidemark.node.service.request;

import static io.tidemark.node.issue.TestingNode.get;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.node.service.request.Requester.Work;
import io.tidemark.node.service.request.RunningRequest.Drop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class RunningRequestTest {
  private static final String SERVED = "served";
  private static final String ABANDONED = RunningRequest.ABANDONED.detail();
  private static final String LATE = RunningRequest.LATE.detail();

  private final AtomicBoolean left = new AtomicBoolean();
  private final AtomicLong nanos = new AtomicLong();
  private final List<Drop> drops = new CopyOnWriteArrayList<>();
  private Turns turns = new Turns(1, Duration.ZERO);

  private RunningRequest request(Work work) {
    return new RunningRequest(new Requester(work, left::get), turns, nanos::get, drops::add);
  }

  private static String outcome(RunningRequest request, Runnable task) {
    try {
      return request.run(
          () -> {
            task.run();
            return SERVED;
          },
          Problem::detail);
    } catch (ProblemException e) {
      return e.problem().detail();
    }
  }

  private String costly(Work work, String tenant, Runnable task) {
    return outcome(
        request(work),
        () -> {
          RunningRequest.takeTurns(tenant);
          task.run();
        });
  }

  private void assertTurnIsFree() {
    assertEquals(Turns.Outcome.AT_ONCE, turns.take("other", false));
    turns.release();
  }

  /** Starts a costly read, and returns once it waits for its turn. */
  private CompletableFuture<String> queue(String tenant, Runnable task) {
    return queue(() -> costly(Work.READ, tenant, task));
  }

  private static CompletableFuture<String> queue(Supplier<String> work) {
    CompletableFuture<String> result = new CompletableFuture<>();
    Thread thread = Thread.startVirtualThread(() -> result.complete(work.get()));
    await()
        .pollInterval(Duration.ofMillis(1))
        .atMost(Duration.ofMinutes(1))
        .until(() -> thread.getState() == Thread.State.TIMED_WAITING);
    return result;
  }

  private void occupyTurn() {
    turns = new Turns(1, Duration.ofMinutes(5));
    assertEquals(Turns.Outcome.AT_ONCE, turns.take("other", false));
  }

  @Test
  void aReadWithoutAClientNeverStarts() {
    left.set(true);
    assertEquals(ABANDONED, outcome(request(Work.READ), () -> {}));
    assertEquals(List.of(Drop.ABANDONED), drops);
  }

  @Test
  void aChangeWithoutAClientIsDroppedOnlyIfItWasDelayed() {
    left.set(true);
    RunningRequest delayed = request(Work.CHANGE);
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());

    assertEquals(ABANDONED, outcome(delayed, () -> {}));
    assertEquals(SERVED, outcome(request(Work.CHANGE), () -> {}));
  }

  @Test
  void aRequestThatGetsItsThreadTooLateIsRefusedUnlessItCompletesAChange() {
    RunningRequest change = request(Work.CHANGE);
    RunningRequest rest = request(Work.REST_OF_CHANGE);
    nanos.addAndGet(Turns.WAIT_MAX.toNanos());

    assertEquals(LATE, outcome(change, () -> {}));
    left.set(true);
    assertEquals(SERVED, outcome(rest, () -> {}));
  }

  @Test
  void aCostlyChangeIsDroppedAfterAWaitOnlyBeforeItBegins() {
    Runnable leaveWhileWaiting =
        () ->
            RunningRequest.waitFor(
                () -> {
                  left.set(true);
                  nanos.addAndGet(Duration.ofMinutes(1).toNanos());
                });

    assertEquals(ABANDONED, costly(Work.CHANGE, "shop", leaveWhileWaiting));
    assertEquals(SERVED, outcome(request(Work.CHANGE), leaveWhileWaiting));
    Runnable change =
        () -> {
          RunningRequest.beginChange();
          assertTurnIsFree();
          leaveWhileWaiting.run();
        };
    assertEquals(SERVED, costly(Work.CHANGE, "shop", change));
  }

  @Test
  void aRequestHoldsItsTurnExceptWhileItWaits() {
    Runnable task =
        () -> {
          RunningRequest.waitFor(this::assertTurnIsFree);
          assertEquals(LATE, costly(Work.READ, "outlet", () -> {}));
        };

    assertEquals(SERVED, costly(Work.READ, "shop", task));
    assertEquals(List.of(Drop.LATE), drops);
    assertTurnIsFree();
  }

  @Test
  void tenantsTakeTurnsInRotation() {
    occupyTurn();
    List<String> order = new CopyOnWriteArrayList<>();
    List<CompletableFuture<String>> results =
        List.of("a1", "a2", "a3", "b1", "b2").stream()
            .map(name -> queue(name.substring(0, 1), () -> order.add(name)))
            .toList();

    turns.release();

    results.forEach(result -> assertEquals(SERVED, get(result)));
    assertEquals(List.of("a1", "b1", "a2", "b2", "a3"), order);
  }

  @Test
  void aRequestWhoseClientLeftInTheQueuePassesItsTurnOn() {
    occupyTurn();
    CompletableFuture<String> result = queue("shop", () -> {});

    left.set(true);
    turns.release();

    assertEquals(ABANDONED, get(result));
    assertEquals(List.of(Drop.ABANDONED), drops);
    assertTurnIsFree();
  }

  @Test
  void aBatchThatWaitsLongForItsCommitPassesItsTurnOnAndStillSucceeds() {
    turns = new Turns(1, Duration.ofMinutes(5));
    CompletableFuture<Boolean> proposed = new CompletableFuture<>();
    CompletableFuture<Result<String>> commit = new CompletableFuture<>();
    Supplier<Result<String>> batch =
        () -> {
          proposed.complete(true);
          return commit.join();
        };
    CompletableFuture<Result<String>> issued =
        CompletableFuture.supplyAsync(
            () ->
                request(Work.CHANGE)
                    .run(() -> RunningRequest.inTurn("shop", batch), Result::failure),
            Thread::startVirtualThread);
    get(proposed);

    assertEquals(SERVED, costly(Work.READ, "outlet", () -> {}));
    commit.complete(Result.of("ids"));

    assertEquals(Result.of("ids"), get(issued));
    assertEquals(Turns.Outcome.AT_ONCE, turns.take("other", false));
    // The batch has not released its turn a second time, so the next request must queue.
    CompletableFuture<String> next = queue("shop", () -> {});
    turns.release();
    assertEquals(SERVED, get(next));
  }

  @Test
  void theNextPageOfAnExportQueuesBehindItsTenantsLists() {
    turns = new Turns(1, Duration.ofMinutes(5));
    List<String> order = new CopyOnWriteArrayList<>();
    Function<String, Boolean> page =
        request(Work.READ)
            .run(
                () -> {
                  RunningRequest.takeTurns("shop");
                  return RunningRequest.<String, Boolean>continuing(order::add);
                },
                _ -> _ -> false);
    assertEquals(Turns.Outcome.AT_ONCE, turns.take("other", false));
    CompletableFuture<String> list = queue("shop", () -> order.add("list"));
    CompletableFuture<String> export = queue(() -> page.apply("page") ? SERVED : LATE);

    turns.release();

    assertEquals(List.of(SERVED, SERVED), List.of(get(list), get(export)));
    assertEquals(List.of("list", "page"), order);
  }

  @Test
  void laterStepsTakeTurnsUntilTheClientLeaves() {
    Function<String, String> page =
        request(Work.READ)
            .run(
                () -> {
                  RunningRequest.takeTurns("shop");
                  return RunningRequest.continuing(tenant -> costly(Work.READ, tenant, () -> {}));
                },
                _ -> Function.identity());

    assertEquals(LATE, page.apply("outlet"));
    assertTurnIsFree();
    left.set(true);
    assertThrows(ProblemException.class, () -> page.apply("outlet"));
  }
}
