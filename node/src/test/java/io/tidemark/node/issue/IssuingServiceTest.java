package io.tidemark.node.issue;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.id;
import static io.tidemark.node.issue.TestingNode.key;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.issue.TestingNode.problem;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.sequence.Demand;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Requester;
import io.tidemark.node.service.request.Requester.Work;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.node.service.request.Turns;
import io.tidemark.period.Reset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

final class IssuingServiceTest {

  private static final Problem DRAINING =
      Problem.unavailable(Problem.Code.DRAINING, "the node is stopping");

  private static final Problem NO_THREAD =
      Problem.unavailable(Problem.Code.OVERLOADED, "no thread");

  private static final BlockingRunner WITHOUT_THREAD =
      _ -> CompletableFuture.completedFuture(Result.failure(NO_THREAD));

  /** A limit that a test can reach. */
  private static final int WAITERS_MAX = 3;

  private final TestingNode node = new TestingNode();

  /** This node's applied rules. Committed changes reach it only through {@link #catchUp}. */
  private final Map<NamespaceKey, NamespaceRecord> applied = new HashMap<>();

  private final IdGenerators generators =
      new IdGenerators(node.context, applied::get, TestingClock.START_MILLIS);
  private final IssuingService service =
      new IssuingService(new LoadControl(limits(), () -> 0), node.leaderTracker, node.log);

  private static NodeLimits limits() {
    return new NodeLimits(Map.of(Limit.WAITERS_MAX, (long) WAITERS_MAX));
  }

  private static IssueRequest of(String namespace) {
    return new IssueRequest(
        RequestContext.ofNode(), new Source.OfNamespace(new NamespaceName(namespace)), 1);
  }

  private static IssueRequest of(Kind kind) {
    return new IssueRequest(RequestContext.ofNode(), new Source.OfKind(kind), 1);
  }

  private Result<List<String>> issue(IssueRequest request) {
    return get(later(() -> issueBlocking(request)));
  }

  private Result<List<String>> issueBlocking(IssueRequest request) {
    return listed(service.issue(request, BlockingRunner.CALLING_THREAD).join());
  }

  private static Result<List<String>> listed(Result<IssuedIds> result) {
    return switch (result) {
      case Result.Failure<IssuedIds>(Problem problem) -> Result.failure(problem);
      case Result.Success<IssuedIds>(IssuedIds ids) -> {
        IdText text = new IdText();
        ids.writer().accept(text);
        yield Result.of(text.ids());
      }
    };
  }

  private void catchUp(String name) {
    NamespaceRecord live = node.live(key(name));
    if (live == null) {
      applied.remove(key(name));
    } else {
      applied.put(key(name), live);
    }
  }

  private void readsCatchUp(String name) {
    node.log.reads(() -> {
      catchUp(name);
      return new ReadPoint.Reached(new LogPosition(1, 1));
    });
  }

  @Test
  void rejectsRequestsBeforeItOpens() {
    assertEquals(Problem.Code.NOT_READY, problem(tryIssue(of(Kind.UUID7))).code());
    assertEquals(Problem.Code.NOT_READY, problem(issue(of(Kind.UUID7))).code());
  }

  @Test
  void issuesHeldValuesWithoutAReadAndOtherwiseWaitsForAReservation() {
    service.open(generators);
    assertNull(tryIssue(of(Kind.ULID)));
    assertNotNull(id(issue(of(Kind.ULID))));
    assertNotNull(id(tryIssue(of(Kind.ULID))));
    assertEquals(0, node.log.readCount());
  }

  @ParameterizedTest
  @EnumSource(names = {"RANGE", "MONOTONIC"})
  void aLargeBatchOfOpaqueIdsIsPrintedOnItsOwnThread(SequenceMode mode) {
    IssueRequest batch = opaqueBatch(mode);

    assertNull(tryIssue(batch));
    assertEquals(NO_THREAD, problem(service.issue(batch, WITHOUT_THREAD).join()));
    assertEquals(batch.count(), Set.copyOf(TestingNode.ids(issue(batch))).size());
  }

  @Test
  void aBatchThatGetsNoTurnIsRefusedAndItsRetrySucceeds() {
    IssueRequest batch = opaqueBatch(SequenceMode.RANGE);
    Turns turns = new Turns(1, Duration.ZERO);
    Requester client = new Requester(Work.CHANGE, () -> false);
    Supplier<Result<IssuedIds>> issue =
        () ->
            service
                .issue(
                    batch.in(new RunningRequest(client, turns, () -> 0, why -> why)),
                    BlockingRunner.CALLING_THREAD)
                .join();

    Turns.Turn other = Objects.requireNonNull(turns.take("other", false));
    Result<IssuedIds> second = issue.get();
    other.release();

    assertEquals(Problem.Code.OVERLOADED, problem(second).code());
    assertEquals(batch.count(), issue.get().orThrow().ids().size());
  }

  @Test
  void heldOpaqueIdsNeedNoLeader() {
    IssueRequest batch = opaqueBatch(SequenceMode.RANGE);
    node.log.loseLeader();
    node.ticker.advanceMillis(node.limits.get(Limit.LEADERLESS_MILLIS_MAX));

    assertNotNull(id(tryIssue(of("tickets"))));
    assertEquals(batch.count(), TestingNode.ids(issue(batch)).size());
  }

  /** Returns a request to a busy sequence, which holds values if its mode allows. */
  private IssueRequest opaqueBatch(SequenceMode mode) {
    service.open(generators);
    SequenceRule base = SequenceRule.DEFAULT;
    RangeSize size = new RangeSize(10_000, 10_000);
    node.put(
        "tickets",
        new SequenceRule(
            mode, 1, 1, 99_999_999, size, "{opaque:8}", base.periods(), base.numbering()));
    catchUp("tickets");
    IssueRequest one = of("tickets");
    IssueRequest batch = new IssueRequest(one.context(), one.source(), 1_000);
    for (int i = 0; i <= Demand.BUSY_REQUESTS; i++) {
      assertEquals(batch.count(), TestingNode.ids(issue(batch)).size());
    }
    return batch;
  }

  @Test
  void anUnknownNamespaceIsReportedOnlyAfterALinearizableRead() {
    service.open(generators);
    assertNull(tryIssue(of("nobody")));
    assertEquals(0, node.log.readCount());
    Problem problem = problem(issue(of("nobody")));
    assertEquals(Problem.Code.NAMESPACE_NOT_FOUND, problem.code());
    assertEquals(1, node.log.readCount());
  }

  @Test
  void withoutAQuorumAnUnknownNamespaceIsUnavailable() {
    service.open(generators);
    node.log.reads(() -> {
      node.ticker.advanceMillis(500);
      return new ReadPoint.Unreachable("no majority");
    });
    Problem problem = problem(issue(of("nobody")));
    assertEquals(Problem.Code.NO_QUORUM, problem.code());
    assertTrue(problem.retryable());
    assertEquals(4, node.log.readCount(), "as often as the deadline allows");

    node.log.loseLeader();
    node.ticker.advanceMillis(node.limits.get(Limit.LEADERLESS_MILLIS_MAX));
    assertEquals(Problem.Code.NO_QUORUM, problem(issue(of("nobody"))).code());
    assertEquals(4, node.log.readCount());
  }

  @Test
  void aNamespaceThatWasPutThroughAnotherNodeIsServedAtOnce() {
    service.open(generators);
    node.put("orders", SequenceRule.DEFAULT);
    readsCatchUp("orders");
    assertEquals("1", id(issue(of("orders"))));
    assertEquals(1, node.log.readCount());
  }

  @Test
  void aRuleChangedThroughAnotherNodeIsReloaded() {
    service.open(generators);
    node.put("orders", SequenceRule.DEFAULT);
    catchUp("orders");
    node.put("orders", SequenceRule.plain(SequenceMode.RANGE, 1, 1, 400, new RangeSize(200, 300)));
    readsCatchUp("orders");
    assertEquals("1", id(issue(of("orders"))));
    assertEquals(1, node.log.readCount());
    assertEquals(
        List.of(1L, 2L),
        node.log.submitted(LineCommand.ReserveRange.class).stream()
            .map(LineCommand.ReserveRange::generation)
            .toList());
  }

  @Test
  void aNamespaceThatWasDeletedThroughAnotherNodeIsGoneOnceNothingIsHeld() {
    service.open(generators);
    node.put("orders", SequenceRule.DEFAULT);
    catchUp("orders");
    var _ =
        node.outcomeOf(
            new NamespaceCommand.DeleteNamespace(new NamespaceName("orders"), Precondition.none()));
    readsCatchUp("orders");
    assertEquals(Problem.Code.NAMESPACE_NOT_FOUND, problem(issue(of("orders"))).code());
  }

  @Test
  void aRequestThatWaitsWhileItsGeneratorIsDroppedIsServedByTheNext() {
    service.open(generators);
    node.put("orders", SequenceRule.DEFAULT);
    catchUp("orders");
    node.log.next(Fate.HOLD);
    CompletableFuture<Result<List<String>>> waiting = later(() -> issueBlocking(of("orders")));
    await().until(() -> node.log.held() == 1);
    generators.dropHeld(key("orders"));
    assertEquals("1", id(get(waiting)));
    node.log.release(0);
    assertEquals("3", id(issueBlocking(of("orders"))));
    assertEquals(0, node.log.readCount());
  }

  private CompletableFuture<Result<IssuedIds>> issueAsync(String name) {
    return service.issue(of(name), WITHOUT_THREAD);
  }

  private static String written(CompletableFuture<Result<IssuedIds>> issued) {
    return id(listed(get(issued)));
  }

  private void putMonotonic() {
    node.put("orders", SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));
    catchUp("orders");
  }

  @Test
  void aMonotonicRequestNeedsNoThread() throws InterruptedException {
    assertEquals(Problem.Code.NOT_READY, problem(get(issueAsync("orders"))).code());
    service.open(generators);
    assertEquals(NO_THREAD, problem(get(issueAsync("orders"))), "unknown namespace");
    putMonotonic();
    node.log.next(Fate.HOLD);
    var issued = issueAsync("orders");
    await().until(() -> node.log.held() == 1);
    assertFalse(service.awaitIdle(0));
    node.log.release(0);
    assertEquals("1", written(issued));
    assertTrue(service.awaitIdle(0));
    assertEquals(NO_THREAD, problem(get(service.issue(of(Kind.UUID7), WITHOUT_THREAD))));
    assertTrue(service.awaitIdle(0), "a rejected request releases its permit");
  }

  @Test
  void anAsyncRequestContinuesOnAThreadAfterARuleChange() {
    service.open(generators);
    putMonotonic();
    node.put("orders", SequenceRule.DEFAULT);
    readsCatchUp("orders");
    assertEquals("1", written(issueAsync("orders")));
    assertEquals(1, node.log.readCount());
  }

  @Test
  void anAsyncRequestTimesOutAtTheDeadline() throws InterruptedException {
    service.open(generators);
    putMonotonic();
    node.log.next(Fate.HOLD);
    var issued = issueAsync("orders");
    await().until(() -> node.log.held() == 1);
    node.ticker.advanceMillis(node.limits.get(Limit.REQUEST_MILLIS_MAX) - 1);
    service.expireWaits();
    assertFalse(issued.isDone());
    node.ticker.advanceMillis(1);
    service.expireWaits();
    assertEquals(Problem.Code.RANGE_EXHAUSTED, problem(get(issued)).code());
    assertTrue(service.awaitIdle(0));
    node.log.release(0);
    assertEquals("2", written(issueAsync("orders")), "the first number is burned");
  }

  @Test
  void asyncRequestsBeyondTheLimitAreRejected() {
    service.open(generators);
    putMonotonic();
    node.log.always(Fate.HOLD);
    var first = issueAsync("orders");
    await().until(() -> node.log.held() == 1);
    IntStream.range(1, WAITERS_MAX).forEach(i -> assertFalse(issueAsync("orders").isDone()));
    assertEquals(Problem.Code.OVERLOADED, problem(issue(of("orders"))).code());
    node.log.always(Fate.COMMIT);
    node.log.releaseAll();
    assertEquals("1", written(first));
    await().until(() -> service.waiting() == 0);
    assertEquals("4", written(issueAsync("orders")));
  }

  private String numberOf(String key) {
    return numberOf(new Idempotency.ByKey(key), service);
  }

  private static String numberOf(Idempotency name, IssuingService service) {
    IssueRequest request = of("orders").withIdempotency(name);
    return written(service.issue(request, WITHOUT_THREAD));
  }

  @ParameterizedTest
  @MethodSource("names")
  void lowDiskSpaceRefusesOnlyRequestsThatAddARecord(Idempotency name) {
    service.open(generators);
    putMonotonic();
    IssueRequest request = of("orders").withIdempotency(name);
    Problem full = Problem.refused(Problem.Code.DISK_FULL, "n1 has no space");
    node.diskFull = full;
    assertEquals(full, problem(get(service.issue(request, work -> later(work)))));
    node.diskFull = null;
    assertEquals("1", numberOf(name, service));
    catchUp("orders");
    node.diskFull = full;
    assertEquals("1", numberOf(name, service));
    assertEquals("2", written(issueAsync("orders")));
  }

  @Test
  void aRequestWithAKeyNeedsNoThread() throws InterruptedException {
    service.open(generators);
    putMonotonic();
    assertEquals("1", numberOf("a"));
    assertEquals("2", numberOf("b"));
    catchUp("orders");
    assertEquals("1", numberOf("a"));
    assertEquals(0, node.log.readCount());
    assertTrue(service.awaitIdle(0));
  }

  @Test
  void aRequestWithAKeyIsRetriedIfItsOutcomeIsUnknown() throws InterruptedException {
    service.open(generators);
    putMonotonic();
    readsCatchUp("orders");
    node.log.next(Fate.LOSE_REPLY);
    assertEquals("1", numberOf("a"));
    node.log.next(Fate.REFUSE);
    assertEquals("2", numberOf("b"));
    assertTrue(service.awaitIdle(0));
  }

  @Test
  void aRequestWithAKeyIsNotProposedAgainAfterItsDeadline() {
    service.open(generators);
    putMonotonic();
    catchUp("orders");
    int before = node.log.submitted().size();
    node.log.always(() -> {
      node.ticker.advanceMillis(node.limits.get(Limit.CHANGE_MILLIS_MAX));
      return Fate.LOSE_REPLY;
    });

    Problem problem = problem(issue(of("orders").withIdempotency(new Idempotency.ByKey("a"))));

    assertEquals(Problem.unknown(Problem.Code.NO_QUORUM, "the reply was lost", true), problem);
    assertEquals(before + 1, node.log.submitted().size());
    node.log.always(Fate.COMMIT);
    catchUp("orders");
    assertEquals("1", numberOf("a"));
  }

  /** Returns a node with the latest rule, while this node has only the previous one. */
  private IssuingService nodeAhead() {
    service.open(generators);
    putPrinting("A-{seq}");
    catchUp("orders");
    putPrinting("B-{seq}");
    IssuingService ahead =
        new IssuingService(new LoadControl(limits(), () -> 0), node.leaderTracker, node.log);
    ahead.open(new IdGenerators(node.context, node::live, TestingClock.START_MILLIS));
    return ahead;
  }

  @ParameterizedTest
  @MethodSource("names")
  void aLaggingNodeReplaysANumberInItsOriginalFormat(Idempotency name) {
    assertEquals("B-1", numberOf(name, nodeAhead()));
    readsCatchUp("orders");
    assertEquals("B-1", numberOf(name, service));
  }

  @ParameterizedTest
  @MethodSource("names")
  void aNodeThatCannotCatchUpReportsAnUnknownOutcome(Idempotency name) {
    assertEquals("B-1", numberOf(name, nodeAhead()));
    node.log.loseLeader();
    node.ticker.advanceMillis(node.limits.get(Limit.LEADERLESS_MILLIS_MAX));
    IssueRequest request = of("orders").withIdempotency(name);
    assertEquals(Problem.Effect.UNKNOWN, problem(issue(request)).effect());
  }

  private static List<Idempotency> names() {
    return List.of(new Idempotency.ByKey("a"), new Idempotency.ByRef("invoice 8812"));
  }

  private void putPrinting(String template) {
    node.put("orders", SequenceRule.DEFAULT.withTemplate(template, Reset.NONE, "UTC"));
  }

  @Test
  void blockingRequestsBeyondTheLimitAreRejected() throws InterruptedException {
    service.open(generators);
    node.log.always(Fate.HOLD);
    List<CompletableFuture<Result<List<String>>>> waiting = new ArrayList<>();
    IntStream.range(0, WAITERS_MAX)
        .forEach(i -> waiting.add(later(() -> issueBlocking(of(Kind.UUID7)))));
    await().until(() -> service.waiting() == WAITERS_MAX);
    assertEquals(Problem.Code.OVERLOADED, problem(issue(of(Kind.UUID4))).code());
    assertFalse(service.awaitIdle(0));
    node.log.releaseAll();
    waiting.forEach(w -> assertNotNull(id(get(w))));
  }

  @Test
  void aClosedServiceRejectsNewRequestsAndFinishesWaitingOnes() throws InterruptedException {
    service.open(generators);
    node.log.next(Fate.HOLD);
    CompletableFuture<Result<List<String>>> waiting = later(() -> issueBlocking(of(Kind.UUID7)));
    await().until(() -> node.log.held() == 1);
    service.close(DRAINING);
    assertEquals(DRAINING, problem(tryIssue(of(Kind.UUID7))));
    assertEquals(DRAINING, problem(issue(of(Kind.UUID7))));
    assertFalse(service.awaitIdle(1));

    node.log.release(0);
    assertNotNull(id(get(waiting)));
    assertTrue(service.awaitIdle(5_000));
    assertEquals(DRAINING, problem(issue(of(Kind.UUID7))), "not overloaded");
  }

  @Test
  void aRequestWaitingDuringShutdownFailsWithDraining() {
    service.open(generators);
    node.put("orders", SequenceRule.DEFAULT);
    catchUp("orders");
    node.log.always(Fate.HOLD);
    CompletableFuture<Result<List<String>>> waiting = later(() -> issueBlocking(of("orders")));
    await().until(() -> node.log.held() == 1);
    service.close(DRAINING);
    generators.drop();
    assertEquals(DRAINING, problem(get(waiting)));
  }

  private @Nullable Result<List<String>> tryIssue(IssueRequest request) {
    IdText text = new IdText();
    return switch (service.tryIssue(request, text)) {
      case null -> null;
      case Result.Success<IdText> _ -> Result.of(text.ids());
      case Result.Failure<IdText>(var problem) -> Result.failure(problem);
    };
  }
}
