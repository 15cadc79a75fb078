package io.tidemark.node.issue.sequence;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.id;
import static io.tidemark.node.issue.TestingNode.ids;
import static io.tidemark.node.issue.TestingNode.problem;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class MonotonicGeneratorTest {

  private static final SequenceRule RULE = SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC);

  private final TestingNode node = new TestingNode();

  private MonotonicGenerator generator(SequenceRule rule) {
    return generator(node, node.put("invoices", rule), rule);
  }

  private static MonotonicGenerator generator(
      TestingNode on, NamespaceRecord namespace, SequenceRule rule) {
    return new MonotonicGenerator(
        namespace,
        rule,
        PeriodCalendar.of(rule).orElseThrow(),
        on.context,
        new BusyCounters(() -> FeatureLevel.LATEST, on.ticker));
  }

  private static SequenceRule endingAt(long max) {
    return SequenceRule.plain(SequenceMode.MONOTONIC, 1, 1, max, new RangeSize(1, 100));
  }

  @Test
  void waitingForTheLogIsNoBufferMiss() {
    MonotonicGenerator generator = generator(RULE);
    for (int request = 0; request < 20; request++) {
      TestingNode.ids(node.issue(generator, 1));
    }
    assertEquals(20, node.metrics.issued.get());
    assertEquals(0, node.metrics.bufferMisses.get());
  }

  private List<LineCommand.ReserveRange> reservations() {
    return node.log.submitted(LineCommand.ReserveRange.class);
  }

  /** Starts requests one by one, so that they queue in this order behind a held reservation. */
  private List<CompletableFuture<Result<List<String>>>> arriveInOrder(
      MonotonicGenerator generator, int requests) {
    List<CompletableFuture<Result<List<String>>>> waiting = new ArrayList<>();
    for (int i = 0; i < requests; i++) {
      waiting.add(node.issueLater(generator, i + 1));
      int arrived = i + 1;
      await().until(() -> generator.waiting() == arrived);
    }
    return waiting;
  }

  @Test
  void reservesExactlyTheRequestedCountAndHoldsNothing() {
    MonotonicGenerator generator = generator(RULE);
    assertNull(generator.tryIssue(1));
    assertEquals("1", id(node.issue(generator, 1)));
    assertEquals(List.of("2", "3", "4"), ids(node.issue(generator, 3)));
    assertEquals(0, generator.remaining());
    assertEquals(List.of(1L, 3L), reservations().stream().map(r -> r.countWanted()).toList());
  }

  @Test
  void theLeadersReasonAlsoCountsWhileItIsNotAskedAgain() {
    MonotonicGenerator generator = generator(RULE);
    assertEquals("1", id(node.issue(generator, 1)));
    assertEquals("2", id(node.issue(generator, 1)));

    assertEquals(Map.of(CounterReason.REFILL_FAILED, 2), node.metrics.counterRequests);
    assertEquals(Map.of(), node.metrics.skips);
  }

  @Test
  void queuedRequestsShareAReservationInArrivalOrder() {
    MonotonicGenerator generator = generator(RULE);
    node.log.next(Fate.HOLD);
    CompletableFuture<Result<List<String>>> first = node.issueLater(generator, 1);
    await().until(() -> node.log.held() == 1);
    List<CompletableFuture<Result<List<String>>>> gathered = arriveInOrder(generator, 4);

    node.log.release(0);
    assertEquals("1", id(get(first)));
    assertEquals(List.of("2"), ids(get(gathered.get(0))));
    assertEquals(List.of("3", "4"), ids(get(gathered.get(1))));
    assertEquals(List.of("5", "6", "7"), ids(get(gathered.get(2))));
    assertEquals(List.of("8", "9", "10", "11"), ids(get(gathered.get(3))));
    assertEquals(List.of(1L, 10L), reservations().stream().map(r -> r.countWanted()).toList());
  }

  @Test
  void aRequestIsNeverServedFromAReservationThatWasProposedBeforeItArrived() {
    NamespaceRecord namespace = node.put("invoices", RULE);
    MonotonicGenerator here = generator(node, namespace, RULE);
    MonotonicGenerator there = generator(node.sibling("n2"), namespace, RULE);
    node.log.next(Fate.HOLD);
    CompletableFuture<Result<List<String>>> early = node.issueLater(here, 1);
    await().until(() -> node.log.held() == 1);
    // The first reservation commits after its request has timed out, so its value is unused.
    node.ticker.advanceMillis(node.limits.get(Limit.REQUEST_MILLIS_MAX));
    problem(get(early));
    String elsewhere = id(node.issue(there, 1));
    CompletableFuture<Result<List<String>>> late = node.issueLater(here, 1);
    await().until(() -> here.waiting() == 1);
    node.log.release(0);

    long value = Long.parseLong(id(get(late)));
    assertTrue(value > Long.parseLong(elsewhere), "%d after %s".formatted(value, elsewhere));
    assertEquals("1", elsewhere);
    assertEquals(3, value);
  }

  @Test
  void aLostReplyIsFollowedByANewReservationForTheSameRequests() {
    MonotonicGenerator generator = generator(RULE);
    node.log.next(Fate.LOSE_REPLY);
    CompletableFuture<Result<List<String>>> waiting = node.issueLater(generator, 2);
    await()
        .untilAsserted(() -> {
          node.ticker.advanceMillis(25);
          assertTrue(waiting.isDone());
        });
    assertEquals(List.of("3", "4"), ids(get(waiting)));
    assertEquals(Map.of(SkipCause.LOST_RESPONSE, 2L), node.metrics.skips);
  }

  @Test
  void requestsKeepTheirOrderWhenTheirReservationFails() {
    MonotonicGenerator generator = generator(RULE);
    node.log.next(Fate.HOLD, Fate.LOSE_ENTRY);
    CompletableFuture<Result<List<String>>> first = node.issueLater(generator, 1);
    await().until(() -> node.log.held() == 1);
    List<CompletableFuture<Result<List<String>>>> gathered = arriveInOrder(generator, 3);
    node.log.release(0);
    assertEquals("1", id(get(first)));
    await().until(() -> node.log.late() == 1);
    List<CompletableFuture<Result<List<String>>>> behind = List.of(node.issueLater(generator, 1));
    await().until(() -> generator.waiting() == 4);

    await()
        .untilAsserted(() -> {
          node.ticker.advanceMillis(25);
          assertTrue(gathered.stream().allMatch(CompletableFuture::isDone));
        });
    assertEquals(List.of("2"), ids(get(gathered.get(0))));
    assertEquals(List.of("3", "4"), ids(get(gathered.get(1))));
    assertEquals(List.of("5", "6", "7"), ids(get(gathered.get(2))));
    assertEquals("8", id(get(behind.getFirst())));
  }

  @Test
  void anAbandonedRequestBurnsItsValuesAndLeavesNothingBehind() {
    MonotonicGenerator generator = generator(RULE);
    node.log.next(Fate.HOLD);
    CompletableFuture<Result<List<String>>> abandoned = node.issueLater(generator, 5);
    await().until(() -> node.log.held() == 1);
    node.ticker.advanceMillis(node.limits.get(Limit.REQUEST_MILLIS_MAX));
    assertEquals(Problem.Code.RANGE_EXHAUSTED, problem(get(abandoned)).code());
    node.log.release(0);
    assertEquals("6", id(node.issue(generator, 1)));
    assertEquals(0, generator.waiting());
  }

  @Test
  void requestsThatFailWithoutALeaderLeaveNothingBehind() {
    MonotonicGenerator generator = generator(RULE);
    node.log.always(Fate.REFUSE);
    node.log.loseLeader();
    node.ticker.advanceMillis(node.limits.get(Limit.LEADERLESS_MILLIS_MAX));
    for (int i = 0; i < 1_000; i++) {
      assertEquals(Problem.Code.NO_QUORUM, problem(node.issue(generator, 1)).code());
    }
    assertEquals(0, generator.waiting());
    assertTrue(node.log.submitted().size() < 10);
  }

  @Test
  void anExhaustedSequenceRejectsLaterRequestsImmediately() {
    MonotonicGenerator generator = generator(endingAt(3));
    assertEquals(List.of("1", "2", "3"), ids(node.issue(generator, 3)));
    for (int i = 0; i < 5; i++) {
      assertEquals(Problem.Code.SEQUENCE_EXHAUSTED, problem(node.issue(generator, 1)).code());
    }
    assertEquals(1, reservations().size());
  }

  @Test
  void anOversizedRequestDoesNotAffectSmallerOnes() {
    MonotonicGenerator generator = generator(endingAt(5));
    assertEquals(Problem.Code.SEQUENCE_EXHAUSTED, problem(node.issue(generator, 6)).code());
    assertEquals(List.of("1", "2", "3", "4", "5"), ids(node.issue(generator, 5)));
  }

  @Test
  void queuedRequestsAreServedIfEnoughValuesRemain() {
    MonotonicGenerator generator = generator(endingAt(4));
    node.log.next(Fate.HOLD);
    CompletableFuture<Result<List<String>>> first = node.issueLater(generator, 1);
    await().until(() -> node.log.held() == 1);
    List<CompletableFuture<Result<List<String>>>> gathered = arriveInOrder(generator, 3);
    node.log.release(0);
    assertEquals("1", id(get(first)));
    assertEquals(List.of("2"), ids(get(gathered.get(0))));
    assertEquals(List.of("3", "4"), ids(get(gathered.get(1))));
    assertEquals(Problem.Code.SEQUENCE_EXHAUSTED, problem(get(gathered.get(2))).code());
  }

  @Test
  void aDroppedGeneratorFailsItsRequestsImmediately() {
    MonotonicGenerator generator = generator(RULE);
    node.log.always(Fate.HOLD);
    CompletableFuture<Result<List<String>>> waiting = node.issueLater(generator, 1);
    await().until(() -> node.log.held() == 1);
    generator.drop();
    problem(get(waiting));
    assertTrue(generator.isDropped());
    assertFalse(generator.isStale());
  }

  @Test
  void asyncAndBlockingRequestsShareReservationsInArrivalOrder() {
    MonotonicGenerator generator = generator(RULE);
    node.log.next(Fate.HOLD);
    var first = joined(generator, 1);
    await().until(() -> node.log.held() == 1);
    var second = joined(generator, 2);
    CompletableFuture<Result<List<String>>> third = node.issueLater(generator, 1);
    await().until(() -> generator.waiting() == 2);
    var fourth = joined(generator, 1);
    assertFalse(first.isDone());

    node.log.release(0);
    assertEquals(List.of("1"), written(first));
    assertEquals(List.of("2", "3"), written(second));
    assertEquals("4", id(get(third)));
    assertEquals(List.of("5"), written(fourth));
    assertEquals(List.of(1L, 4L), reservations().stream().map(r -> r.countWanted()).toList());
  }

  @Test
  void anAsyncRequestFallsBackWhenItNeedsAThread() {
    MonotonicGenerator generator = generator(RULE);
    node.log.next(Fate.HOLD, Fate.REFUSE);
    var first = joined(generator, 1);
    await().until(() -> node.log.held() == 1);
    var behind = joined(generator, 1);
    node.log.release(0);
    assertEquals(List.of("1"), written(first));
    assertNull(get(behind));
    assertNull(
        get(joined(generator, 1)), "nothing is reserved for a moment: nobody would come back");
    assertEquals(0, generator.waiting());
  }

  @Test
  void nothingIsReservedForACancelledAsyncRequest() {
    MonotonicGenerator generator = generator(RULE);
    node.log.next(Fate.HOLD);
    var first = joined(generator, 1);
    await().until(() -> node.log.held() == 1);
    var behind = joined(generator, 5);
    first.complete(null);
    behind.complete(null);
    node.log.release(0);
    assertEquals("2", id(node.issue(generator, 1)), "the first number is burned");
    assertEquals(0, generator.waiting());
  }

  @Test
  void aDroppedGeneratorReleasesItsAsyncRequests() {
    MonotonicGenerator generator = generator(RULE);
    node.log.next(Fate.HOLD);
    var inFlight = joined(generator, 1);
    await().until(() -> node.log.held() == 1);
    var behind = joined(generator, 1);
    generator.drop();
    assertNull(get(behind));
    assertNull(generator.join(1));
    node.log.release(0);
    assertEquals(List.of("1"), written(inFlight), "committed under its original rule");
  }

  @Test
  void aFailingCallbackDoesNotAffectOtherRequests() {
    MonotonicGenerator generator = generator(RULE);
    node.log.next(Fate.HOLD);
    var first = joined(generator, 1);
    await().until(() -> node.log.held() == 1);
    var failing =
        first.thenAccept(ids -> {
          throw new IllegalStateException("what a connection does with it");
        });
    var second = joined(generator, 1);
    node.log.release(0);
    assertTrue(failing.isCompletedExceptionally());
    assertEquals(List.of("2"), written(second));
    assertEquals(List.of(), node.faults.causes());
  }

  private static CompletableFuture<@Nullable Consumer<IdText>> joined(
      MonotonicGenerator generator, int count) {
    return Objects.requireNonNull(generator.join(count));
  }

  private static List<String> written(CompletableFuture<@Nullable Consumer<IdText>> joined) {
    IdText text = new IdText();
    Objects.requireNonNull(get(joined)).accept(text);
    return text.ids();
  }

  @Test
  void anIdRequestedAfterAnotherWasReceivedIsLargerOnEitherNode() {
    NamespaceRecord namespace = node.put("invoices", RULE);
    List<TestingNode> nodes = List.of(node, node.sibling("n2"));
    List<MonotonicGenerator> generators =
        nodes.stream().map(each -> generator(each, namespace, RULE)).toList();
    AtomicLong received = new AtomicLong();
    List<CompletableFuture<Long>> clients =
        IntStream.range(0, 8)
            .mapToObj(client ->
                TestingNode.later(() -> {
                  long requested = 0;
                  for (; requested < 2_000; requested++) {
                    long before = received.get();
                    int at = (int) ((client + requested) % 2);
                    long value = Long.parseLong(id(nodes.get(at).issue(generators.get(at), 1)));
                    assertTrue(value > before, "%d after %d".formatted(value, before));
                    received.accumulateAndGet(value, Math::max);
                  }
                  return requested;
                }))
            .toList();
    long total = clients.stream().mapToLong(client -> get(client)).sum();
    assertEquals(16_000, total);
    assertTrue(received.get() >= total);
  }
}
