package io.tidemark.node.issue;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.problem;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineCommand.ReserveRange;
import io.tidemark.core.line.LineCommand.Route;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.config.Limit;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The way of a request for a {@code monotonic} sequence, from the service to the core. */
final class QuietCountersTest {

  private static final SequenceRule RULE = SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC);
  private static final NamespaceName CHAT = new NamespaceName("chat");

  private final TestingNode node = new TestingNode();
  private final IdGenerators generators =
      new IdGenerators(node.context, node::live, TestingClock.START_MILLIS);
  private final IssuingService service =
      new IssuingService(node.load, node.leaderTracker, node.log);
  private final NamespaceRecord chat = node.put(CHAT.value(), RULE);

  @BeforeEach
  void open() {
    service.open(generators);
  }

  @Test
  void aRequestIsOneCommandAndLeavesNothingInMemory() {
    assertEquals(List.of("1"), issue(1));
    assertEquals(List.of("2", "3"), issue(2));

    assertEquals(List.of(Route.DIRECT, Route.DIRECT), routes());
    assertEquals(4, node.highWaterMark(chat));
    assertEquals(0, generators.inUse());
    assertEquals(0, node.log.readCount());
  }

  @ParameterizedTest
  @EnumSource(names = {"LOSE_REPLY", "LOSE_ENTRY", "REFUSE"})
  void aRetrySkipsNothing(Fate fate) {
    node.log.next(fate);

    assertEquals(List.of("1"), issue(1));

    assertEquals(List.of("2"), issue(1));
  }

  @Test
  void aRetryNeverGetsTheValueOfAnotherRequest() {
    node.log.next(Fate.LOSE_REPLY);
    node.log.next(Fate.HOLD);
    var first = start(request(1));
    await().until(() -> node.log.held() == 1);
    assertEquals(List.of("2"), issue(1));

    node.log.releaseAll();

    assertEquals(List.of("3"), get(first).orThrow().ids());
  }

  @Test
  void aRequestThatTheLogMayHaveTakenIsRetriedAlthoughTheNodeDrains() {
    node.log.onApplied(
        (_, _) -> service.close(Problem.unavailable(Problem.Code.DRAINING, "stopping")));
    node.log.next(Fate.LOSE_REPLY);

    var waiting = start(request(1));

    assertEquals(List.of("1"), get(waiting).orThrow().ids());
  }

  @Test
  void aRequestEndsAtItsDeadline() {
    node.log.always(Fate.HOLD);
    var waiting = start(request(1));

    node.ticker.advanceMillis(node.limits.get(Limit.REQUEST_MILLIS_MAX));
    service.expireWaits();

    assertEquals(Problem.Code.RANGE_EXHAUSTED, problem(get(waiting)).code());
  }

  @Test
  void aRequestThatRunsOutOfTimeWhileOthersAreServedReportsOverload() {
    node.log.next(Fate.HOLD);
    var waiting = start(request(1));
    await().until(() -> node.log.held() == 1);
    node.clock.stepMillis(1);
    issue(1);
    node.ticker.advanceMillis(node.limits.get(Limit.REQUEST_MILLIS_MAX));

    service.expireWaits();

    assertEquals(Problem.Code.OVERLOADED, problem(get(waiting)).code());
  }

  @Test
  void aCounterOfWhichTheLeaderHoldsValuesIsNotIncrementedDirectly() {
    node.outcomeOf(
        new ReserveRange(
            CHAT, chat.generation(), PeriodLabel.NONE, 1, 100, TimeWindow.EMPTY, Route.LEADER));

    // This leader declines, so the node falls back to the log.
    assertEquals(List.of("101"), issue(1));

    assertEquals(List.of(Route.LEADER, Route.DIRECT, Route.ANY), routes());
  }

  @Test
  void aRequestThatIsSentToTheLeaderTooLateMayBeRetried() {
    assertTrue(Problem.of(Rejected.of(RejectionReason.HELD_BY_LEADER, "held")).retryable());
  }

  @Test
  void aBusyCounterHasAGeneratorUntilItCalmsDown() {
    for (int i = 0; i < 700; i++) {
      issue(1);
      node.ticker.advanceMillis(5);
    }
    assertEquals(1, generators.inUse());

    node.ticker.advanceMillis(2_000);

    assertEquals(List.of("701"), issue(1));
    assertEquals(Route.DIRECT, routes().getLast());
    assertEquals(0, generators.inUse());
  }

  @Test
  void aNewCounterIsCreatedWithItsFirstValuesAndOnlyOnce() {
    var put = RedisKeyService.creation(new NamespaceName("new"), NamespaceRule.of(RULE), "new");
    IssueRequest creating = IssueRequest.creating(RequestContext.ofNode(), put, 2);
    node.log.next(Fate.LOSE_REPLY);

    assertEquals(List.of("1", "2"), get(start(creating)).orThrow().ids());

    assertEquals(Problem.Code.PRECONDITION_FAILED, problem(get(start(creating))).code());
  }

  private List<Route> routes() {
    return node.log.submitted(ReserveRange.class).stream().map(ReserveRange::route).toList();
  }

  private List<String> issue(int count) {
    return get(start(request(count))).orThrow().ids();
  }

  private CompletableFuture<Result<IssuedIds>> start(IssueRequest request) {
    return service.issue(request, BlockingRunner.CALLING_THREAD);
  }

  private static IssueRequest request(int count) {
    return new IssueRequest(
        RequestContext.ofNode(), new IssueRequest.Source.OfNamespace(CHAT), count);
  }
}
