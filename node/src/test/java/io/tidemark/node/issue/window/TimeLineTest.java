package io.tidemark.node.issue.window;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.id;
import static io.tidemark.node.issue.TestingNode.ids;
import static io.tidemark.node.issue.TestingNode.problem;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.layout.Bits128;
import io.tidemark.layout.UlidLayout;
import io.tidemark.layout.UlidText;
import io.tidemark.layout.Uuid7Layout;
import io.tidemark.layout.UuidText;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.TestingCluster;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TimeLineTest {

  private static final long HOUR = 3_600_000;

  private final TestingCluster cluster = new TestingCluster();
  private final TestingNode node = cluster.node(1);
  private final TimeLine line = new TimeLine(node.context, TestingClock.START_MILLIS);
  private final StampedGenerator generator =
      new StampedGenerator(Kind.UUID7, Form.standardOf(Kind.UUID7), line, node.context);

  private static long millisOf(String uuid) {
    return Uuid7Layout.millis(UuidText.parse(uuid).orElseThrow());
  }

  private List<Envelope> extensions() {
    return node.log.submitted().stream()
        .flatMap(entry -> entry.envelopes().stream())
        .filter(envelope -> envelope.command() instanceof WindowCommand.ExtendWindow)
        .toList();
  }

  @Test
  void nothingIsStampedBeforeAWindowIsCommitted() {
    node.log.next(Fate.HOLD);
    assertNull(generator.tryIssue(1));
    assertNull(generator.tryIssue(1));
    assertFalse(line.hasStarted());
    node.log.release(0);
    assertTrue(line.hasStarted());
    assertEquals(TestingClock.START_MILLIS, millisOf(id(generator.tryIssue(1))));
    assertEquals(1, extensions().size());
  }

  @Test
  void warmUpContinuesUntilReplicatedTimeIsKnown() {
    TestingNode first =
        new TestingNode(
            "n1",
            new FakeLog(cluster.ticker, "n1", "n2", "n3"),
            cluster.ticker,
            new TestingClock());
    TimeLine early = new TimeLine(first.context, 0);
    early.warmUp();
    assertFalse(early.hasStarted());
    first.sibling("n2");
    cluster.ticker.advanceMillis(200);
    early.warmUp();
    assertTrue(early.hasStarted());
    int proposed = first.log.submitted().size();
    cluster.ticker.advanceMillis(200);
    early.warmUp();
    assertEquals(proposed, first.log.submitted().size());
  }

  @Test
  void aClockSteppedBackAnHourContinuesInLogicalTime() {
    String last = id(node.issue(generator, 1));
    node.clock.stepMillis(-HOUR);
    for (int i = 0; i < 40; i++) {
      cluster.passMillis(5_000);
      String next = id(node.issue(generator, 1));
      assertTrue(next.compareTo(last) > 0, next + " after " + last);
      assertTrue(millisOf(next) >= TestingClock.START_MILLIS, "stamped in the past: " + next);
      last = next;
    }
    assertEquals(List.of(), node.faults.causes());
  }

  @Test
  void issuingContinuesIfAllClocksStepBackAnHour() {
    String last = id(node.issue(generator, 1));
    cluster.nodes.forEach(each -> each.clock.stepMillis(-HOUR));
    for (int i = 0; i < 120; i++) {
      cluster.passMillis(5_000);
      String next = id(node.issue(generator, 1));
      assertTrue(next.compareTo(last) > 0, next + " after " + last);
      last = next;
    }
    assertEquals(TestingClock.START_MILLIS, cluster.replicatedMillis());
  }

  /** As if the other clocks stood still, so that this node can't tell that it is ahead of them. */
  private void passOnThisNodeOnly(long millis) {
    cluster.ticker.advanceMillis(millis);
    node.clock.stepMillis(millis);
  }

  @ParameterizedTest
  @ValueSource(longs = {30_000, 90_000, 100_000 * HOUR})
  void aNodeThatStartsWithAFastClockStampsTheMajoritysTime(long aheadMillis) {
    node.clock.stepMillis(aheadMillis);
    line.warmUp();
    cluster.passMillis(1_500);
    line.warmUp();
    assertTrue(line.hasStarted());
    for (int i = 0; i < 40; i++) {
      assertEquals(cluster.node(2).clock.millis(), millisOf(id(node.issue(generator, 1))));
      assertTrue(line.isStampable());
      cluster.passMillis(5_000);
    }
    assertEquals(0, node.metrics.clockRefusals.get());
  }

  @Test
  void aStepOfAMajoritysClocksFailsNoRequest() {
    cluster.nodes.forEach(each -> each.clock.stepMillis(HOUR));
    cluster.node(2).outcomeOf(new IncarnationCommand.ReportClock());
    assertEquals(node.clock.millis(), millisOf(id(node.issue(generator, 1))));
  }

  @Test
  void aClockThatOutrunsReplicatedTimeIsRejectedUntilItIsCorrected() {
    passOnThisNodeOnly(HOUR);
    Problem problem = problem(node.issue(generator, 1));
    assertEquals(Problem.Code.CLOCK_OUT_OF_BOUNDS, problem.code());
    assertTrue(problem.detail().contains("check its time synchronisation"), problem.detail());
    assertTrue(problem.retryable());
    assertTrue(node.metrics.clockRefusals.get() > 0);
    int proposed = extensions().size();
    for (int i = 0; i < 100; i++) {
      problem(node.issue(generator, 1));
    }
    assertEquals(proposed, extensions().size(), "a rejection is cached for a while");

    TestingNode other = cluster.node(2);
    TimeLine otherLine = new TimeLine(other.context, TestingClock.START_MILLIS);
    assertNotNull(
        id(
            other.issue(
                new StampedGenerator(
                    Kind.UUID7, Form.standardOf(Kind.UUID7), otherLine, other.context),
                1)));

    node.clock.stepMillis(-HOUR);
    cluster.passMillis(1_000);
    assertEquals(TestingClock.START_MILLIS + 1_000, millisOf(id(node.issue(generator, 1))));
  }

  @Test
  void aClockThatJumpsAheadWhileAWindowIsHeldIsNotFollowed() {
    id(node.issue(generator, 1));
    node.clock.stepMillis(HOUR);
    assertNull(generator.tryIssue(1));
    cluster.passMillis(300);
    cluster.node(2).outcomeOf(new IncarnationCommand.ReportClock());
    assertEquals(TestingClock.START_MILLIS + 300, millisOf(id(node.issue(generator, 1))));
    node.clock.stepMillis(-HOUR);
    assertEquals(TestingClock.START_MILLIS + 300, millisOf(id(node.issue(generator, 1))));

    cluster.passMillis(200);
    node.clock.stepMillis(HOUR);
    assertNull(generator.tryIssue(1), "the next jump is checked again");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theTimeBeforeAPauseOrAnOutageIsNotStamped(boolean running) {
    if (running) {
      line.warmUp();
      assertTrue(line.hasStarted());
    }
    cluster.nodes.forEach(each -> each.clock.stepMillis(8 * HOUR));
    for (int i = 0; i < 6; i++) {
      assertNull(generator.tryIssue(1));
      assertEquals(running, line.hasStarted());
      cluster.ticker.advanceMillis(200);
    }
    cluster.node(2).outcomeOf(new IncarnationCommand.ReportClock());
    assertEquals(node.clock.millis(), millisOf(id(node.issue(generator, 1))));
    assertTrue(line.hasStarted());
  }

  @Test
  void aLaggingNodeWithASlowClockRequestsAWindowAfterTheTimeOfTheLastReply() {
    long replied = cluster.replicatedMillis() + HOUR;
    node.context.periodClock().observe(replied);
    assertEquals(replied + node.limits.get(Limit.WINDOW_AHEAD_MILLIS), line.wantedEndMillis());
  }

  @Test
  void aRejectionOutlastsTheCorrectionOfTheClockBy200MillisAtMost() {
    passOnThisNodeOnly(HOUR);
    assertEquals(Problem.Code.CLOCK_OUT_OF_BOUNDS, problem(node.issue(generator, 1)).code());

    node.clock.stepMillis(-HOUR);
    cluster.passMillis(199);
    assertEquals(Problem.Code.CLOCK_OUT_OF_BOUNDS, problem(node.issue(generator, 1)).code());
    cluster.passMillis(1);
    assertEquals(node.clock.millis(), millisOf(id(node.issue(generator, 1))));
  }

  @Test
  void anExtensionWhoseReplyWasLostIsRetriedWithTheSameNonce() {
    node.log.next(Fate.LOSE_REPLY, Fate.LOSE_ENTRY);
    assertNull(generator.tryIssue(1));
    cluster.ticker.advanceMillis(25);
    assertNull(generator.tryIssue(1));
    cluster.ticker.advanceMillis(25);
    assertNotNull(id(node.issue(generator, 1)));

    List<Envelope> proposed = extensions();
    assertEquals(3, proposed.size());
    assertEquals(1, proposed.stream().map(Envelope::nonce).distinct().count());
    assertEquals(1, proposed.stream().map(Envelope::command).distinct().count());
    node.log.commitLate();
    cluster.passMillis(15_000);
    assertNotNull(id(node.issue(generator, 1)));
    assertEquals(List.of(), node.faults.causes());
  }

  @Test
  void anExpiredUndecidedExtensionIsReplacedImmediately() {
    node.log.next(Fate.LOSE_ENTRY);
    assertNull(generator.tryIssue(1));
    cluster.passMillis(HOUR);
    assertEquals(TestingClock.START_MILLIS + HOUR, millisOf(id(node.issue(generator, 1))));
    node.log.commitLate();
    cluster.passMillis(15_000);
    assertNotNull(id(node.issue(generator, 1)));
    assertEquals(List.of(), node.faults.causes());
  }

  @Test
  void anExtensionRejectedAsTooFarAheadStaysUndecidedBecauseItsFirstAttemptMayCommit() {
    passOnThisNodeOnly(HOUR);
    node.log.next(Fate.LOSE_ENTRY);
    assertNull(generator.tryIssue(1));
    cluster.ticker.advanceMillis(25);
    assertEquals(Problem.Code.CLOCK_OUT_OF_BOUNDS, problem(node.issue(generator, 1)).code());

    node.clock.stepMillis(-HOUR);
    cluster.passMillis(HOUR);
    node.log.commitLate();
    assertTrue(millisOf(id(node.issue(generator, 1))) >= TestingClock.START_MILLIS + HOUR);
    assertEquals(List.of(), node.faults.causes());
  }

  @Test
  void nothingStaysAheadAfterAHeldJumpInWhichAReplyWasLost() {
    stepAllClocks(100_000 * HOUR);
    node.log.next(Fate.LOSE_REPLY);
    assertNull(generator.tryIssue(1));
    assertServesOnceTheClocksReturn();
  }

  @Test
  void aRunningNodeIgnoresAJumpThatIsHeld() {
    line.warmUp();
    stepAllClocks(100_000 * HOUR);
    assertNull(generator.tryIssue(1));
    assertEquals(TestingClock.START_MILLIS, millisOf(id(generator.tryIssue(1))));
  }

  @Test
  void aWindowThatWasAbandonedInAJumpServesAgainWhileTimeIsHeld() {
    line.warmUp();
    stepAllClocks(100_000 * HOUR);
    line.abandon();
    assertNull(generator.tryIssue(1));
    assertEquals(TestingClock.START_MILLIS, millisOf(id(generator.tryIssue(1))));
  }

  @Test
  void aHoldDoesNotHideThatAnExtensionWasGranted() {
    node.log.next(Fate.LOSE_REPLY);
    assertNull(generator.tryIssue(1));
    stepAllClocks(100_000 * HOUR);
    assertServesOnceTheClocksReturn();
  }

  private void assertServesOnceTheClocksReturn() {
    cluster.passMillis(25);
    assertEquals(Problem.Code.TIME_HELD, problem(node.issue(generator, 1)).code());
    assertTrue(node.context.periodClock().millis() < TestingClock.START_MILLIS + 60_000);
    stepAllClocks(-100_000 * HOUR);
    cluster.passMillis(200);
    assertEquals(node.clock.millis(), millisOf(id(node.issue(generator, 1))));
    assertEquals(List.of(), node.faults.causes());
  }

  private void stepAllClocks(long millis) {
    cluster.nodes.forEach(each -> each.clock.stepMillis(millis));
    cluster.passMillis(0);
  }

  @Test
  void losingTheCompareAndSetToACloneHalts() {
    Proposer clone =
        new Proposer(
            node.log,
            new NodeName("n1"),
            node.clock,
            node.ticker,
            node.limits,
            node.faults,
            900_000,
            BatchTimer.IMMEDIATE);
    clone.register(node.context.incarnation());
    var _ =
        clone.propose(
            new WindowCommand.ExtendWindow(
                new WindowOwner.TimeLine(node.context.incarnation()),
                0,
                TestingClock.START_MILLIS + 10_000,
                null),
            RequestContext.ofNode());
    problem(node.issue(generator, 1));
    assertEquals(List.of(Fault.Cause.SUPERSEDED), node.faults.causes());
  }

  @Test
  void aTimeLineOwnedByAnotherIncarnationHalts() {
    line.lost("the record of the incarnation is gone");
    assertEquals(List.of(Fault.Cause.SUPERSEDED), node.faults.causes());
  }

  @Test
  void adjoiningWindowsBecomeOne() {
    id(node.issue(generator, 1));
    WindowHolding first = line.held(node.clock.millis(), cluster.ticker.nanos());
    assertNotNull(first);
    cluster.passMillis(11_000);
    id(node.issue(generator, 1));
    WindowHolding merged = line.held(node.clock.millis(), cluster.ticker.nanos());
    assertNotNull(merged);
    assertEquals(first.window().startMillis(), merged.window().startMillis());
    assertTrue(merged.window().endMillis() > first.window().endMillis());
  }

  @Test
  void aClockThatStepsBackBetweenTwoWindowsIsNotFollowed() {
    id(node.issue(generator, 1));
    cluster.passMillis(50_000);
    long granted = cluster.replicatedMillis();
    node.clock.stepMillis(-20_000);
    assertTrue(millisOf(id(node.issue(generator, 1))) >= granted, "stamped between the windows");
  }

  @Test
  void aWindowThatIsUsedIsExtendedAheadOfTime() {
    for (int i = 0; i < 60; i++) {
      cluster.passMillis(5_000);
      if (i > 0) {
        assertNotNull(generator.tryIssue(1), "a request would have waited after " + i);
      } else {
        id(node.issue(generator, 1));
      }
    }
  }

  @Test
  void aWindowExpiresByTheMonotonicClockCountedFromBeforeItsProposal() {
    node.log.next(Fate.HOLD);
    assertNull(generator.tryIssue(1));
    cluster.ticker.advanceMillis(node.limits.get(Limit.HOLD_MILLIS_MAX) - 1);
    node.log.release(0);
    node.log.always(Fate.HOLD);
    assertNotNull(generator.tryIssue(1));
    cluster.ticker.advanceMillis(1);
    assertNull(generator.tryIssue(1));
    assertFalse(line.isStampable());
  }

  private void confirm() {
    assertNull(node.context.confirmation().await(node.leaderTracker.deadlineNanos()));
  }

  private void loseQuorum() {
    node.log.always(Fate.LOSE_ENTRY);
    node.log.loseLeader();
  }

  @ParameterizedTest
  @EnumSource(names = {"UUID7", "ULID", "TYPEID", "KSUID", "OBJECTID"})
  void withoutALeaderItStampsUntilTheConfirmationExpiresAndThenFailsAtOnce(Kind kind) {
    Form form = kind == Kind.TYPEID ? new Form.Prefixed("user") : Form.standardOf(kind);
    StampedGenerator ofKind = new StampedGenerator(kind, form, line, node.context);
    String last = id(node.issue(ofKind, 1));
    loseQuorum();
    for (long passed = 0; passed < node.limits.get(Limit.HOLD_MILLIS_MAX); passed += 500) {
      for (String next : ids(ofKind.tryIssue(3))) {
        assertTrue(next.compareTo(last) > 0, next + " after " + last);
        last = next;
      }
      cluster.passMillis(500);
    }
    assertEquals(Problem.Code.NO_QUORUM, problem(node.issue(ofKind, 1)).code());
  }

  @Test
  void aNodeThatWasIdleForADayOutlastsALossOfQuorumToo() {
    line.warmUp();
    cluster.passMillis(24 * HOUR);
    confirm();
    loseQuorum();
    cluster.passMillis(45_000);
    assertEquals(node.clock.millis(), millisOf(id(generator.tryIssue(1))));
    assertFalse(line.isStampable(), "readiness still follows the window");
  }

  @Test
  void pastTheWindowAClockThatStepsAheadIsNotFollowed() {
    line.warmUp();
    cluster.passMillis(HOUR);
    confirm();
    loseQuorum();
    long lead = node.limits.get(Limit.WINDOW_AHEAD_MILLIS);
    node.clock.stepMillis(lead);
    assertEquals(node.clock.millis() - lead, millisOf(id(generator.tryIssue(1))));
    node.clock.stepMillis(-lead);
    assertEquals(node.clock.millis(), millisOf(id(generator.tryIssue(1))));
  }

  @Test
  void pastTheWindowNothingIsStampedBeforeReplicatedTime() {
    line.warmUp();
    cluster.passMillis(HOUR);
    confirm();
    loseQuorum();
    node.clock.stepMillis(-HOUR);
    assertEquals(TestingClock.START_MILLIS + HOUR, millisOf(id(generator.tryIssue(1))));
  }

  @Test
  void stampingContinuesIfTheNextWindowEndsBeforeTheLastStamp() {
    passOnThisNodeOnly(30_000);
    line.warmUp();
    node.clock.stepMillis(-30_000);
    cluster.passMillis(HOUR);
    confirm();
    node.log.next(Fate.HOLD);
    id(generator.tryIssue(1));
    node.clock.stepMillis(30_000);
    String last = id(generator.tryIssue(1));
    node.clock.stepMillis(-30_000);
    node.log.release(0);
    assertTrue(node.clock.millis() + line.headroomMillis() < millisOf(last));
    assertTrue(id(generator.tryIssue(1)).compareTo(last) > 0);
  }

  @Test
  void afterADropNothingIsStampedAndWaitingRequestsFail() {
    node.log.always(Fate.HOLD);
    CompletableFuture<Result<List<String>>> waiting = node.issueLater(generator, 1);
    await().until(() -> node.log.held() == 1);
    line.drop();
    node.log.release(0);
    assertEquals(Problem.Code.DRAINING, problem(get(waiting)).code());
    assertNull(generator.tryIssue(1));
    assertFalse(line.isStampable());
  }

  @Test
  void uuid7AndUlidNeverShareAStamp() {
    StampedGenerator ulids =
        new StampedGenerator(Kind.ULID, Form.standardOf(Kind.ULID), line, node.context);
    Set<Long> stamps = new HashSet<>();
    List<String> rising = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      String uuid = id(node.issue(generator, 1));
      rising.add(uuid);
      Bits128 u = UuidText.parse(uuid).orElseThrow();
      assertTrue(stamps.add((Uuid7Layout.millis(u) << 22) | Uuid7Layout.counter(u)));
      Bits128 l = UlidText.parse(id(node.issue(ulids, 1))).orElseThrow();
      assertTrue(stamps.add((UlidLayout.millis(l) << 22) | UlidLayout.counter(l)));
    }
    assertEquals(rising.stream().sorted().toList(), rising);
    assertEquals(10_000, new HashSet<>(ids(node.issue(ulids, 10_000))).size());
  }
}
