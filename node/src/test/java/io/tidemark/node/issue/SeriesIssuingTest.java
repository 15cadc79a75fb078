package io.tidemark.node.issue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.namespace.mark.MarkService;
import io.tidemark.node.namespace.mark.TestingMarks;
import io.tidemark.node.register.line.SeriesService;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Requests for unprinted series, with lost replies and at the limits. */
final class SeriesIssuingTest {

  private static final RequestContext CONTEXT = new RequestContext(TenantId.DEFAULT, "shop", "r-1");
  private static final NamespaceName CHATS = new NamespaceName("chats");
  private static final SequenceRule PLAIN = SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC);
  private static final SequenceRule RULE =
      PLAIN.withNumbering(new Numbering(0, false, SeriesCounter.UNPRINTED));

  private final TestingNode node = new TestingNode();
  private final IssuingService issuing =
      new IssuingService(node.load, node.leaderTracker, node.log);
  private final MarkService marks = TestingMarks.of(node, new FakePeers());
  private final SeriesService series =
      new SeriesService(
          new ClientCommands(node.proposer, node.leaderTracker),
          node.state,
          new SeriesRoom(node.context.disk(), node.context.shares()));

  SeriesIssuingTest() {
    issuing.open(new IdGenerators(node.context, node::live, TestingClock.START_MILLIS));
    node.put("chats", RULE);
  }

  @Test
  void aLostReplySkipsNothing() {
    node.log.next(FakeLog.Fate.LOSE_REPLY, FakeLog.Fate.LOSE_REPLY);

    assertEquals(List.of("1", "1", "2"), ids(take("a", "b", "a")));
    assertEquals(3, node.log.submitted(SeriesCommand.Take.class).size());
    assertEquals(List.of("3", "2"), ids(take("a", "b")));
  }

  @Test
  void aLateEntrySkipsNumbersOnlyIfItHasNoKey() {
    node.log.next(FakeLog.Fate.LOSE_ENTRY, FakeLog.Fate.COMMIT, FakeLog.Fate.LOSE_ENTRY);
    assertEquals(List.of("1"), ids(take("plain")));
    assertEquals(List.of("1"), ids(byKey("k", take("keyed"))));
    assertEquals(List.of("2", "2"), ids(take("plain", "keyed")));

    node.log.commitLate();

    assertEquals(List.of("4", "3"), ids(take("plain", "keyed")));
  }

  @Test
  void aKeyCoversTheOrderedList() {
    ids(take("a"));
    assertEquals(List.of("2", "1"), ids(byKey("k", take("a", "b"))));

    IssuedIds again = issue(byKey("k", take("a", "b"))).orThrow();

    assertTrue(again.replayed());
    assertEquals(List.of("2", "1"), again.ids());
    assertTrue(refusal(byKey("k", take("b", "a"))).detail().contains("another request"));
  }

  @Test
  void aRequestOfTheWrongShapeIsToldWhy() {
    Idempotency ref = new Idempotency.ByRef("r");
    assertTrue(refusal(take("a").withIdempotency(ref)).detail().contains("have no refs"));
    IssueRequest withoutSeries =
        new IssueRequest(CONTEXT, new IssueRequest.Source.OfNamespace(CHATS), 1);
    assertTrue(refusal(withoutSeries).detail().contains("series is required"));

    node.put("chats", PLAIN);

    for (IssueRequest request : List.of(take("a"), take("a").withIdempotency(ref))) {
      assertTrue(refusal(request).detail().contains("chats is not one"));
    }
  }

  @Test
  void atTheLimitANewSeriesIsRefusedForGoodAndTheOthersGoOn() {
    node.outcomeOf(new LimitCommand.SetLimits(1, 0, 0, false));
    ids(take("a"));

    assertOnlyNewSeriesAreRefused(Problem.Code.LIMIT_REACHED, "limit of unprinted series");
    assertFalse(refusal(byKey("k", take("new"))).retryable());
  }

  @Test
  void aTenantLeavesRoomForTheSeriesOfOthers() {
    TenantId other = new TenantId("acme");
    node.log
        .store()
        .writeOnly(tables ->
            tables
                .table(TenantRecord.TABLE)
                .put(other, new TenantRecord(other, TenantLimits.NONE, 0, 0, 0, 0)));
    node.outcomeOf(new LimitCommand.SetLimits(4, 0, 0, false));
    ids(take("a", "b"));

    assertOnlyNewSeriesAreRefused(
        Problem.Code.LIMIT_REACHED, "tenant default has used up its share");
    assertFalse(node.context.shares().isUsedUp(TenantShares.SERIES, other));
  }

  @Test
  void aFullDiskRefusesNewSeries() {
    ids(take("a"));
    node.diskFull = Problem.refused(Problem.Code.DISK_FULL, "the disk is full");

    assertOnlyNewSeriesAreRefused(Problem.Code.DISK_FULL, "the disk is full");
  }

  private void assertOnlyNewSeriesAreRefused(Problem.Code code, String detail) {
    for (Problem problem :
        List.of(
            refusal(take("a", "new")),
            refusal(byKey("k", take("new"))),
            TestingNode.problemOf(() ->
                series.seed(
                    CONTEXT, CHATS, List.of(new SeriesCommand.Last("new", 5)), true, () -> {})),
            TestingNode.problemOf(() -> raise("new")))) {
      assertEquals(code, problem.code());
      assertTrue(problem.detail().contains(detail), problem.detail());
    }
    assertEquals(List.of("2"), ids(take("a")));
    assertEquals("50", TestingNode.get(TestingNode.later(() -> raise("a"))).nextId());
  }

  private MarkService.Raised raise(String name) {
    return marks.raise(CONTEXT, CHATS, new MarkService.Raise(Optional.empty(), name, 50, ""), null);
  }

  private static IssueRequest take(String... names) {
    return IssueRequest.ofSeries(CONTEXT, CHATS, List.of(names), 1);
  }

  private static IssueRequest byKey(String key, IssueRequest request) {
    return request.withIdempotency(new Idempotency.ByKey(key));
  }

  private Result<IssuedIds> issue(IssueRequest request) {
    return TestingNode.get(
        TestingNode.later(
            () -> issuing.issue(request, IdIssuing.BlockingRunner.CALLING_THREAD).join()));
  }

  private List<String> ids(IssueRequest request) {
    return issue(request).orThrow().ids();
  }

  private Problem refusal(IssueRequest request) {
    return TestingNode.problem(issue(request));
  }
}
