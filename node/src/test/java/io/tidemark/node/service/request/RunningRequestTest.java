package io.tidemark.node.service.request;

import static io.tidemark.node.issue.TestingNode.get;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.node.service.request.Requester.Work;
import io.tidemark.node.service.request.Turns.Turn;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class RunningRequestTest {
  private static final String SERVED = "served";
  private static final String ABANDONED = RunningRequest.ABANDONED.detail();
  private static final String LATE = RunningRequest.LATE.detail();

  private final AtomicBoolean left = new AtomicBoolean();
  private final AtomicLong nanos = new AtomicLong();
  private final List<Problem> drops = new CopyOnWriteArrayList<>();
  private Turns turns = new Turns(1, Duration.ZERO);

  private RunningRequest request(Work work) {
    return new RunningRequest(
        new Requester(work, left::get),
        turns,
        nanos::get,
        why -> {
          drops.add(why);
          return why;
        });
  }

  private static String outcome(RunningRequest request, Consumer<RunningRequest> task) {
    Problem dropped = request.refusalAtStart();
    if (dropped != null) {
      return dropped.detail();
    }
    try {
      task.accept(request);
      return SERVED;
    } catch (ProblemException e) {
      return e.problem().detail();
    }
  }

  private String costly(Work work, String tenant, Consumer<RunningRequest> task) {
    return outcome(
        request(work),
        request ->
            request.inTurn(
                tenant,
                () -> {
                  task.accept(request);
                  return true;
                }));
  }

  private Turn takeFreeTurn() {
    Turn turn = Objects.requireNonNull(turns.take("other", false));
    assertFalse(turn.followsWait());
    return turn;
  }

  private boolean assertTurnIsFree() {
    takeFreeTurn().release();
    return true;
  }

  /** Starts a costly read, and returns once it waits for its turn. */
  private CompletableFuture<String> queue(String tenant, Consumer<RunningRequest> task) {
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

  private Turn occupyTurn() {
    turns = new Turns(1, Duration.ofMinutes(5));
    return takeFreeTurn();
  }

  @Test
  void aReadWithoutAClientNeverStarts() {
    left.set(true);
    assertEquals(ABANDONED, outcome(request(Work.READ), _ -> {}));
    assertEquals(List.of(RunningRequest.ABANDONED), drops);
  }

  @Test
  void aChangeWithoutAClientIsDroppedOnlyIfItWasDelayed() {
    left.set(true);
    RunningRequest delayed = request(Work.CHANGE);
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());

    assertEquals(ABANDONED, outcome(delayed, _ -> {}));
    assertEquals(SERVED, outcome(request(Work.CHANGE), _ -> {}));
  }

  @Test
  void aRequestThatGetsItsThreadTooLateIsRefusedUnlessItCompletesAChange() {
    RunningRequest change = request(Work.CHANGE);
    RunningRequest rest = request(Work.REST_OF_CHANGE);
    nanos.addAndGet(Turns.WAIT_MAX.toNanos());

    assertEquals(LATE, outcome(change, _ -> {}));
    left.set(true);
    assertEquals(SERVED, outcome(rest, _ -> {}));
  }

  @Test
  void aCostlyChangeIsDroppedAfterAWaitOnlyBeforeItBegins() {
    Consumer<RunningRequest> leaveWhileWaiting =
        request ->
            request.waitFor(() -> {
              left.set(true);
              return nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            });

    assertEquals(ABANDONED, costly(Work.CHANGE, "shop", leaveWhileWaiting));
    Consumer<RunningRequest> change =
        request -> {
          request.beginChange();
          assertTurnIsFree();
          leaveWhileWaiting.accept(request);
        };
    assertEquals(SERVED, costly(Work.CHANGE, "shop", change));
  }

  @Test
  void aRequestHoldsItsTurnExceptWhileItWaits() {
    Consumer<RunningRequest> task =
        request -> {
          request.waitFor(this::assertTurnIsFree);
          assertEquals(LATE, costly(Work.READ, "outlet", _ -> {}));
        };

    assertEquals(SERVED, costly(Work.READ, "shop", task));
    assertEquals(List.of(RunningRequest.LATE), drops);
    assertTurnIsFree();
  }

  @Test
  void tenantsTakeTurnsInRotation() {
    Turn other = occupyTurn();
    List<String> order = new CopyOnWriteArrayList<>();
    List<CompletableFuture<String>> results =
        List.of("a1", "a2", "a3", "b1", "b2").stream()
            .map(name -> queue(name.substring(0, 1), _ -> order.add(name)))
            .toList();

    other.release();

    results.forEach(result -> assertEquals(SERVED, get(result)));
    assertEquals(List.of("a1", "b1", "a2", "b2", "a3"), order);
  }

  @Test
  void aRequestWhoseClientLeftInTheQueuePassesItsTurnOn() {
    Turn other = occupyTurn();
    CompletableFuture<String> result = queue("shop", _ -> {});

    left.set(true);
    other.release();

    assertEquals(ABANDONED, get(result));
    assertEquals(List.of(RunningRequest.ABANDONED), drops);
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
            () -> request(Work.CHANGE).issueInTurn("shop", batch), Thread::startVirtualThread);
    get(proposed);

    assertEquals(SERVED, costly(Work.READ, "outlet", _ -> {}));
    commit.complete(Result.of("ids"));

    assertEquals(Result.of("ids"), get(issued));
    Turn other = takeFreeTurn();
    // The batch has not released its turn a second time, so the next request must queue.
    CompletableFuture<String> next = queue("shop", _ -> {});
    other.release();
    assertEquals(SERVED, get(next));
  }

  @Test
  void theNextPageOfAnExportQueuesBehindItsTenantsLists() {
    turns = new Turns(1, Duration.ofMinutes(5));
    List<String> order = new CopyOnWriteArrayList<>();
    RunningRequest exporting = request(Work.READ);
    assertEquals(SERVED, exporting.inTurn("shop", () -> SERVED));
    Turn other = takeFreeTurn();
    CompletableFuture<String> list = queue("shop", _ -> order.add("list"));
    CompletableFuture<String> export =
        queue(() -> exporting.inTurn("shop", () -> order.add("page")) ? SERVED : LATE);

    other.release();

    assertEquals(List.of(SERVED, SERVED), List.of(get(list), get(export)));
    assertEquals(List.of("list", "page"), order);
  }

  @Test
  void laterStepsTakeTurnsUntilTheClientLeaves() {
    RunningRequest exporting = request(Work.READ);
    Function<String, String> page =
        tenant -> exporting.inTurn("shop", () -> costly(Work.READ, tenant, _ -> {}));

    assertEquals(LATE, page.apply("outlet"));
    assertTurnIsFree();
    left.set(true);
    assertThrows(ProblemException.class, () -> page.apply("outlet"));
  }
}
