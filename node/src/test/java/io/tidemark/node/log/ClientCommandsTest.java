package io.tidemark.node.log;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.snapshot.StateHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ClientCommandsTest {

  private final TestingNode node = new TestingNode();
  private final ClientCommands commands =
      new ClientCommands(node.proposer, node.leaderTracker, node.state);

  private long raise(String namespace, long to) {
    Command raise =
        new LineCommand.RaiseHighWaterMark(
            new NamespaceName(namespace), PeriodLabel.NONE, to, TimeWindow.EMPTY);
    return commands
        .untilDecided(RequestContext.ofNode(), raise, LineOutcome.HighWaterMarkRaised.class)
        .outcome()
        .to();
  }

  private void loseAllMarks() {
    node.log
        .store()
        .writeOnly(tables -> {
          List<LineKey> keys = new ArrayList<>();
          tables.table(LineRecord.TABLE).scanAll((key, _) -> keys.add(key));
          keys.forEach(tables.table(LineRecord.TABLE)::delete);
        });
  }

  @Test
  void aCommandAboveTheFeatureLevelNeverReachesTheLog() {
    node.setFeatureLevel(FeatureLevel.ACCESS_PRECONDITIONS - 1);
    Command command =
        new AccessCommand.DeleteTenant(new TenantId("acme"), new Precondition.Present());

    ProblemException refused =
        assertThrows(
            ProblemException.class,
            () -> commands.untilDecided(RequestContext.ofNode(), command, Outcome.class));

    assertEquals(Problem.Code.UNKNOWN_FEATURE, refused.problem().code());
    assertEquals(List.of(), node.log.submitted(AccessCommand.DeleteTenant.class));
  }

  @Test
  void anOutageOfTheArchiveFailsACommandAtTheRequestDeadline() {
    RequestContext context = RequestContext.ofNode();
    node.proposer.propose(new ArchiveCommand.Enable("a"), context).join();
    node.proposer.propose(new ArchiveCommand.SetMode(ArchiveMode.SYNC, false), context).join();
    node.log.loseArchive();
    AtomicLong millis = new AtomicLong();
    ClientCommands timed =
        new ClientCommands(
            node.proposer,
            new LeaderTracker(node.log, node.limits, () -> millis.addAndGet(100) * 1_000_000));

    Problem problem =
        TestingNode.problemOf(
            () -> timed.untilDecided(context, new IncarnationCommand.ReportClock(), Outcome.class));

    assertEquals(Problem.Code.ARCHIVE_UNAVAILABLE, problem.code());
    assertTrue(millis.get() >= 2_000 && millis.get() < 3_000, millis::toString);
  }

  @Test
  void aCommandThatOutlastsTheDeadlineHasAnUnknownOutcomeAndMayStillCommit() {
    ClientCommands timed = new ClientCommands(node.proposer, trackerWithTimeout(10));
    node.log.next(FakeLog.Fate.HOLD);

    Problem problem =
        TestingNode.problemOf(() ->
            timed.untilDecided(
                RequestContext.ofNode(), new IncarnationCommand.ReportClock(), Outcome.class));

    assertEquals(
        Problem.unknown(
            Problem.Code.NO_QUORUM, "not committed before the request's deadline", true),
        problem);
    assertEquals(1, node.log.held());
  }

  @Test
  void aCommandThatIsQueuedBeyondTheDeadlineStillGetsItsOutcome() {
    RequestContext context = RequestContext.ofNode();
    Command report = new IncarnationCommand.ReportClock();
    node.log.always(FakeLog.Fate.HOLD);
    Proposer.Attempt sent = node.proposer.attempt(report, context);
    for (int i = 1; i < node.limits.get(Limit.ENTRIES_IN_FLIGHT_MAX); i++) {
      var _ = node.proposer.propose(report, context);
    }
    ClientCommands timed = new ClientCommands(node.proposer, trackerWithTimeout(10));
    var requester = new CompletableFuture<Thread>();
    var queued =
        TestingNode.later(() -> {
          requester.complete(Thread.currentThread());
          return timed.untilDecided(context, report, Outcome.class);
        });
    Thread thread = TestingNode.get(requester);
    await().until(() -> queued.isDone() || thread.getState() == Thread.State.WAITING);

    // This wait begins later and is longer, so the queued command's time has passed when it ends.
    var expired = TestingNode.later(() -> trackerWithTimeout(100).await(sent, node.ticker.nanos()));
    assertInstanceOf(Proposal.Unknown.class, TestingNode.get(expired));
    assertFalse(queued.isDone());
    node.log.always(FakeLog.Fate.COMMIT);
    node.log.releaseAll();

    assertFalse(TestingNode.get(queued).outcome() instanceof Outcome.Rejected);
  }

  private LeaderTracker trackerWithTimeout(long millis) {
    NodeLimits limits =
        new NodeLimits(Map.of(Limit.CHANGE_MILLIS_MAX, millis, Limit.PROPOSAL_MILLIS_MAX, millis));
    return new LeaderTracker(node.log, limits, node.ticker);
  }

  @Test
  void aCommandThatThrowsFailsItsRequestAndNeverReachesTheLog() {
    node.put("broken", SequenceRule.DEFAULT);
    node.put("healthy", SequenceRule.DEFAULT);
    assertEquals(100, raise("broken", 100));
    loseAllMarks();
    var before = node.log.store().read(StateHash::of);

    Exception thrown = assertThrows(IllegalStateException.class, () -> raise("broken", 200));

    assertInstanceOf(BrokenInvariantException.class, thrown.getCause());
    assertEquals(before, node.log.store().read(StateHash::of));
    assertEquals(200, raise("healthy", 200));
  }
}
