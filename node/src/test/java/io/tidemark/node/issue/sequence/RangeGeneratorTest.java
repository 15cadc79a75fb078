package io.tidemark.node.issue.sequence;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.id;
import static io.tidemark.node.issue.TestingNode.ids;
import static io.tidemark.node.issue.TestingNode.problem;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.TestCommands;
import io.tidemark.node.service.IdRun;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RangeGeneratorTest {

  private static final SequenceRule TENS =
      SequenceRule.plain(SequenceMode.RANGE, 1, 1, SequenceRule.VALUE_MAX, new RangeSize(10, 10));

  private final TestingNode node = new TestingNode();

  private RangeGenerator generator(SequenceRule rule) {
    return generator(node, node.put("orders", rule), rule);
  }

  private static RangeGenerator generator(
      TestingNode on, NamespaceRecord namespace, SequenceRule rule) {
    return new RangeGenerator(namespace, rule, PeriodCalendar.of(rule).orElseThrow(), on.context);
  }

  private static SequenceRule endingAt(long max) {
    return SequenceRule.plain(SequenceMode.RANGE, 1, 1, max, new RangeSize(10, 10));
  }

  /** With ranges of ten, values 1 to 5 are issued, and 6 to 15 are held. */
  private RangeGenerator busy(SequenceRule rule) {
    RangeGenerator generator = generator(rule);
    for (int request = 0; request < Demand.BUSY_REQUESTS; request++) {
      ids(node.issue(generator, 1));
    }
    assertEquals(10, generator.remaining());
    return generator;
  }

  @Test
  void aQuietSequenceWaitsWithoutMissingItsBuffer() {
    RangeGenerator generator = generator(TENS);
    for (int request = 0; request < 20; request++) {
      ids(node.issue(generator, 1));
      node.ticker.advanceMillis(4_000);
      assertEquals(0, generator.remaining());
    }
    assertEquals(0, node.metrics.bufferMisses.get());
  }

  @Test
  void valuesThatAreNeverReservedInAdvanceAreNoBufferMiss() {
    RangeGenerator generator = generator(endingAt(999));
    for (int request = 0; request < 20; request++) {
      ids(node.issue(generator, 1));
    }
    assertEquals(0, node.metrics.bufferMisses.get());
  }

  @Test
  void aBusySequenceThatRunsDryMissesItsBuffer() {
    RangeGenerator generator = busy(TENS);
    node.log.always(Fate.REFUSE);
    ids(node.issue(generator, 10));
    assertEquals(0, node.metrics.bufferMisses.get());

    node.log.always(Fate.COMMIT);
    node.ticker.advanceMillis(21);
    ids(node.issue(generator, 1));
    assertEquals(1, node.metrics.bufferMisses.get());
  }

  private static List<String> values(long first, long last) {
    return LongStream.rangeClosed(first, last).mapToObj(Long::toString).toList();
  }

  private List<LineCommand.ReserveRange> reservations() {
    return node.log.submitted(LineCommand.ReserveRange.class);
  }

  @Test
  void nothingIsIssuedBeforeTheReservationIsCommitted() {
    RangeGenerator generator = generator(SequenceRule.DEFAULT);
    node.log.always(Fate.HOLD);

    CompletableFuture<Result<List<String>>> waiting = node.issueLater(generator, 3);
    await().until(() -> node.log.held() == 1);
    assertNull(generator.tryIssue(1));
    assertEquals(0, generator.remaining());
    assertFalse(generator.isIdle(), "evicting it would lose the reservation");
    assertFalse(waiting.isDone());

    node.log.release(0);
    assertEquals(List.of("1", "2", "3"), ids(get(waiting)));
    assertEquals(1, reservations().size());
  }

  @Test
  void valuesFollowOneAnotherByTheRulesStartAndStep() {
    RangeGenerator generator =
        generator(SequenceRule.plain(SequenceMode.RANGE, 7, 5, 10_000, new RangeSize(3, 3)));
    assertEquals(List.of("7", "12", "17", "22"), ids(node.issue(generator, 4)));
    assertEquals(List.of("27"), ids(node.issue(generator, 1)));
  }

  @Test
  void aBatchOfConsecutiveValuesIsARunAndOneWithAGapIsNot() {
    RangeGenerator generator = busy(TENS);
    assertInstanceOf(IdRun.class, ids(node.issue(generator, 9)));
    assertEquals(
        LineOutcome.HighWaterMarkRaised.class,
        node.outcomeOf(
                TestCommands.raiseHighWaterMark(
                    new NamespaceName("orders"), PeriodLabel.NONE, 1_000))
            .getClass());
    List<String> torn = ids(node.issue(generator, 30));
    assertEquals("1000", torn.stream().filter(id -> id.length() == 4).findFirst().orElse(""));
    assertFalse(torn instanceof IdRun);
  }

  @Test
  void aLostReplyBurnsTheRangeAndReservesAgain() {
    RangeGenerator generator = generator(TENS);
    node.log.next(Fate.LOSE_REPLY);
    CompletableFuture<Result<List<String>>> waiting = node.issueLater(generator, 3);
    await()
        .untilAsserted(() -> {
          node.ticker.advanceMillis(25);
          assertTrue(waiting.isDone());
        });
    assertEquals(values(4, 6), ids(get(waiting)));
  }

  @Test
  void aRangeThatIsCommittedAfterItsReplyWasLostIsNeverIssued() {
    NamespaceRecord namespace = node.put("orders", TENS);
    RangeGenerator generator = generator(node, namespace, TENS);
    node.log.next(Fate.LOSE_ENTRY);
    CompletableFuture<Result<List<String>>> waiting = node.issueLater(generator, 7);
    await()
        .untilAsserted(() -> {
          node.ticker.advanceMillis(25);
          assertTrue(waiting.isDone());
        });
    assertEquals(values(1, 7), ids(get(waiting)));

    long mark = node.highWaterMark(namespace);
    node.log.commitLate();
    assertEquals(mark + 7, node.highWaterMark(namespace));
    List<String> issued = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      issued.add(id(node.issue(generator, 1)));
    }
    assertTrue(
        issued.stream()
            .mapToLong(Long::parseLong)
            .noneMatch(value -> value >= mark && value < mark + 7),
        "issued from the late range: " + issued);
  }

  @Test
  void aFailedReservationIsNotRetriedImmediately() {
    RangeGenerator generator = generator(TENS);
    node.log.always(Fate.REFUSE);
    CompletableFuture<Result<List<String>>> first = node.issueLater(generator, 1);
    await().until(() -> reservations().size() == 1);
    CompletableFuture<Result<List<String>>> second = node.issueLater(generator, 1);
    assertEquals(1, reservations().size());
    node.ticker.advanceMillis(21);
    await().until(() -> reservations().size() == 2);
    node.log.always(Fate.COMMIT);
    node.ticker.advanceMillis(21);
    assertEquals(values(1, 2), List.of(id(get(first)), id(get(second))).stream().sorted().toList());
  }

  /** Held values are issued only while the rule's confirmation is valid. */
  @Test
  void heldValuesAreKeptButIssuedOnlyWhileTheRuleIsConfirmed() {
    NamespaceRecord namespace = node.put("orders", TENS);
    RangeGenerator generator = busy(TENS);
    node.ticker.advanceMillis(node.limits.get(Limit.HOLD_MILLIS_MAX) - 1);
    assertEquals("6", id(generator.tryIssue(1)));
    node.ticker.advanceMillis(1);
    assertNull(generator.tryIssue(1));

    node.log.always(Fate.REFUSE);
    assertEquals(Problem.Code.NO_QUORUM, problem(node.issue(generator, 1)).code());
    node.log.always(Fate.COMMIT);
    node.ticker.advanceMillis(10 * node.limits.get(Limit.HOLD_MILLIS_MAX));
    assertEquals(values(7, 15), ids(node.issue(generator, 9)));
    assertEquals(RangeRecord.OPEN, node.range(namespace, 6).sealedEnd());
  }

  @Test
  void dropPoisonsHeldRangesAndSealsThemWhereIssuingStopped() {
    NamespaceRecord namespace = node.put("orders", TENS);
    RangeGenerator generator = busy(TENS);
    assertEquals(values(6, 9), ids(node.issue(generator, 4)));
    assertEquals(16, generator.remaining());
    int reserved = reservations().size();

    generator.drop();
    assertTrue(generator.isDropped());
    assertNull(generator.tryIssue(1));
    assertEquals(0, generator.remaining());
    assertEquals(10, node.range(namespace, 6).sealedEnd());
    assertEquals(16, node.range(namespace, 16).sealedEnd());
    assertEquals(reserved, reservations().size());
  }

  @Test
  void aRangeThatArrivesAfterTheDropIsSealedUnused() {
    NamespaceRecord namespace = node.put("orders", TENS);
    RangeGenerator generator = generator(node, namespace, TENS);
    node.log.next(Fate.HOLD);
    CompletableFuture<Result<List<String>>> waiting = node.issueLater(generator, 1);
    await().until(() -> node.log.held() == 1);
    generator.drop();
    assertEquals(Problem.Code.RANGE_EXHAUSTED, problem(get(waiting)).code());
    node.log.release(0);
    assertNull(generator.tryIssue(1));
    assertEquals(1, node.range(namespace, 1).sealedEnd());
  }

  @Test
  void aUsedUpRangeNeedsNoSeal() {
    NamespaceRecord namespace = node.put("orders", TENS);
    RangeGenerator generator = generator(node, namespace, TENS);
    ids(node.issue(generator, 10));
    generator.drop();
    assertEquals(RangeRecord.OPEN, node.range(namespace, 1).sealedEnd());
  }

  @Test
  void anExhaustedSequenceRejectsLaterRequestsImmediately() {
    RangeGenerator generator = generator(endingAt(15));
    assertEquals(values(1, 15), ids(node.issue(generator, 15)));
    int proposed = reservations().size();
    for (int i = 0; i < 10; i++) {
      Problem problem = problem(node.issue(generator, 1));
      assertEquals(Problem.Code.SEQUENCE_EXHAUSTED, problem.code());
      assertFalse(problem.retryable());
    }
    assertEquals(proposed, reservations().size());
  }

  @Test
  void anOversizedRequestLeavesTheRemainingValuesToOtherNodes() {
    SequenceRule rule = endingAt(100);
    NamespaceRecord namespace = node.put("orders", rule);
    RangeGenerator here = generator(node, namespace, rule);
    node.log.next(Fate.HOLD);
    CompletableFuture<Result<List<String>>> first = node.issueLater(here, 1);
    await().until(() -> node.log.held() == 1);
    CompletableFuture<Result<List<String>>> small = node.issueLater(here, 1);
    CompletableFuture<Result<List<String>>> large = node.issueLater(here, 99);
    await().until(() -> here.waiting() == 3);
    node.log.release(0);
    assertEquals(Set.of("1", "2"), Set.of(id(get(first)), id(get(small))));
    assertEquals(Problem.Code.SEQUENCE_EXHAUSTED, problem(get(large)).code());
    RangeGenerator there = generator(node.sibling("n2"), namespace, rule);
    assertEquals(98, ids(node.issue(there, 98)).size());
  }

  /** The values leave the sequence's remainder before the node holds them. */
  @Test
  void waitsForTheReplyOfAnAppliedReservation() {
    RangeGenerator generator = generator(endingAt(1));
    CountDownLatch replyAllowed = new CountDownLatch(1);
    node.log.onApplied((entry, replies) -> TestingNode.await(replyAllowed));
    CompletableFuture<Result<List<String>>> first = node.issueLater(generator, 1);
    await().until(() -> node.context.applied().highWaterMark(line("orders")) > 1);
    CompletableFuture<Result<List<String>>> second = node.issueLater(generator, 1);
    await().until(() -> generator.waiting() == 2);
    replyAllowed.countDown();
    assertEquals(
        1, Stream.of(get(first), get(second)).filter(Result.Success.class::isInstance).count());
  }

  private LineKey line(String name) {
    NamespaceRecord namespace = Objects.requireNonNull(node.live(TestingNode.key(name)));
    return new LineKey(namespace.tenant(), namespace.number(), PeriodLabel.NONE);
  }

  @Test
  void anOversizedRequestConsumesNothing() {
    RangeGenerator generator = generator(endingAt(15));
    assertEquals("1", id(node.issue(generator, 1)));
    assertEquals(Problem.Code.SEQUENCE_EXHAUSTED, problem(node.issue(generator, 15)).code());
    assertEquals(values(2, 15), ids(node.issue(generator, 14)));
  }

  @Test
  void exhaustionByAnotherNodeIsDetectedOnce() {
    SequenceRule rule = endingAt(30);
    NamespaceRecord namespace = node.put("orders", rule);
    RangeGenerator here = generator(node, namespace, rule);
    assertEquals("1", id(node.issue(here, 1)));
    RangeGenerator there = generator(node.sibling("n2"), namespace, rule);
    assertEquals(20, ids(node.issue(there, 20)).size());

    assertEquals(Problem.Code.SEQUENCE_EXHAUSTED, problem(node.issue(here, 10)).code());
    int proposed = reservations().size();
    assertEquals(Problem.Code.SEQUENCE_EXHAUSTED, problem(node.issue(here, 10)).code());
    assertEquals(proposed, reservations().size());
    assertEquals(values(22, 30), ids(node.issue(here, 9)));
  }

  @Test
  void aBatchTakesFromAsManyRangesAsItNeeds() {
    RangeGenerator generator = generator(TENS);
    assertEquals("1", id(node.issue(generator, 1)));
    assertEquals(values(2, 101), ids(node.issue(generator, 100)));
    assertEquals("102", id(node.issue(generator, 1)));
  }

  @Test
  void aFailedBatchLeavesHeldValuesToOtherRequests() {
    RangeGenerator generator = busy(TENS);
    node.log.always(Fate.HOLD);
    CompletableFuture<Result<List<String>>> batch = node.issueLater(generator, 30);
    await().until(() -> node.log.held() == 1);
    assertEquals(values(6, 15), ids(node.issue(generator, 10)));
    node.ticker.advanceMillis(node.limits.get(Limit.REQUEST_MILLIS_MAX));
    assertEquals(Problem.Code.RANGE_EXHAUSTED, problem(get(batch)).code());
  }

  @Test
  void aWaitingRequestThatIsServedByAHeldReservationNeedsNoOther() {
    RangeGenerator generator = generator(TENS);
    node.log.next(Fate.HOLD);
    List<CompletableFuture<Result<List<String>>>> waiting =
        IntStream.range(0, 5).mapToObj(i -> node.issueLater(generator, 1)).toList();
    await().until(() -> node.log.held() == 1);
    node.log.release(0);
    List<String> issued = waiting.stream().map(w -> id(get(w))).sorted().toList();
    assertEquals(values(1, 5), issued);
  }

  @Test
  void withoutALeaderItServesHeldValuesAndThenFailsImmediately() {
    RangeGenerator generator = busy(TENS);
    node.log.always(Fate.LOSE_ENTRY);
    node.log.loseLeader();
    node.ticker.advanceMillis(node.limits.get(Limit.LEADERLESS_MILLIS_MAX));
    assertEquals(values(6, 15), ids(node.issue(generator, 10)));

    Problem problem = problem(node.issue(generator, 1));
    assertEquals(Problem.Code.NO_QUORUM, problem.code());
    assertTrue(problem.retryable());
    assertEquals(Problem.Effect.REFUSED, problem.effect());

    node.log.findLeader();
    node.log.always(Fate.COMMIT);
    node.ticker.advanceMillis(25);
    assertEquals("16", id(node.issue(generator, 1)));
  }

  @Test
  void aRequestStopsWaitingOnceTheLeaderHasBeenLostForTooLong() {
    RangeGenerator generator = generator(TENS);
    node.log.always(Fate.HOLD);
    CompletableFuture<Result<List<String>>> waiting = node.issueLater(generator, 1);
    await().until(() -> node.log.held() == 1);
    node.log.loseLeader();
    node.ticker.advanceMillis(node.limits.get(Limit.LEADERLESS_MILLIS_MAX));
    assertEquals(Problem.Code.NO_QUORUM, problem(get(waiting)).code());
  }

  @Test
  void aReservationWithAnOldGenerationMarksTheGeneratorStale() {
    RangeGenerator generator = generator(TENS);
    node.put("orders", endingAt(1_000_000));
    assertFalse(generator.isStale());
    problem(node.issue(generator, 1));
    assertTrue(generator.isStale());
  }

  @Test
  void idsAreCountedOnceEach() {
    RangeGenerator generator = busy(TENS);
    ids(node.issue(generator, 25));
    ids(generator.tryIssue(2));
    assertEquals(32, node.metrics.issued.get());
  }
}
