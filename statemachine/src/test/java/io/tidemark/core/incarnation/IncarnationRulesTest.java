package io.tidemark.core.incarnation;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.fault.LaterLevelException;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class IncarnationRulesTest {

  private static final NodeName N1 = new NodeName("n1");

  private final TestCluster cluster = new TestCluster();

  @Test
  void eachProcessGetsANewIncarnationNumber() {
    assertEquals(1, cluster.start("n1").incarnation().value());
    assertEquals(2, cluster.start("n2").incarnation().value());
    assertEquals(3, cluster.start("n1").incarnation().value());
  }

  @Test
  void theRegistrationIsStored() {
    TestProcess process = cluster.start("n2", "p");
    assertEquals(
        Optional.of(
            new IncarnationRecord(
                process.node(), 0, "p", TimeWindow.EMPTY, 0, FeatureLevel.LATEST)),
        stored(process));
  }

  @Test
  void aRetriedRegistrationReturnsTheSameNumber() {
    TestProcess process = cluster.start("n1", "p");
    assertEquals(
        new IncarnationOutcome.IncarnationRegistered(process.incarnation(), 1),
        cluster.register(N1, "p"));
    assertEquals(2, cluster.cluster().nextIncarnation());
  }

  @Test
  void aNewProcessSupersedesTheOlderOneOfItsNode() {
    TestProcess old = cluster.start("n1");
    TestProcess other = cluster.start("n2");
    cluster.start("n1");
    cluster.assertRejectedWithoutTrace(
        RejectionReason.SUPERSEDED_INCARNATION,
        () -> old.propose(new IncarnationCommand.ReportClock()));
    assertEquals(
        new IncarnationOutcome.ClockReported(),
        other.propose(new IncarnationCommand.ReportClock()));
  }

  @Test
  void everyCommandOfASupersededProcessIsRefused() {
    TestProcess old = cluster.start("n1");
    NamespaceRecord orders = old.put("orders", SequenceRule.DEFAULT);
    old.reserve(orders, 10);
    cluster.start("n1");
    List<Command> commands =
        List.of(
            TestProcess.reserveCommand(orders, 1, 1),
            new LineCommand.SealRange(orders.number(), PeriodLabel.NONE, 1, 5),
            TestCommands.raiseHighWaterMark(orders.name(), PeriodLabel.NONE, 50),
            TestCommands.extendWindow(new WindowOwner.TimeLine(old.incarnation()), 0, 1),
            TestCommands.claimWorker(WorkerClass.DEFAULT, 1),
            TestCommands.releaseWorker(new WorkerKey(WorkerClass.DEFAULT, 0), 1),
            TestCommands.putNamespace(orders.name(), orders.rule(), Precondition.none()),
            new NamespaceCommand.DeleteNamespace(orders.name(), Precondition.none()),
            new IncarnationCommand.ReportClock());
    for (Command command : commands) {
      cluster.assertRejectedWithoutTrace(
          RejectionReason.SUPERSEDED_INCARNATION, () -> old.propose(command));
    }
  }

  @Test
  void aProcessIsSupersededWithinOneEntry() {
    TestProcess old = cluster.start("n1");
    Envelope register =
        cluster.envelope(
            N1, IncarnationNumber.NONE, 0, 50, TestCommands.registerIncarnation("newer"));
    List<Reply> replies =
        cluster.apply(
            List.of(
                old.envelope(1, new IncarnationCommand.ReportClock()),
                register,
                old.envelope(2, new IncarnationCommand.ReportClock())));
    assertInstanceOf(IncarnationOutcome.ClockReported.class, replies.get(0).outcome());
    assertRejected(RejectionReason.SUPERSEDED_INCARNATION, replies.get(2).outcome());
  }

  @Test
  void aLateRegistrationOfASupersededProcessDoesNotReviveIt() {
    TestProcess old = cluster.start("n1", "old");
    TestProcess current = cluster.start("n1", "current");
    assertRejected(RejectionReason.SUPERSEDED_INCARNATION, cluster.register(N1, "old"));
    assertRejected(
        RejectionReason.SUPERSEDED_INCARNATION, old.propose(new IncarnationCommand.ReportClock()));
    assertEquals(
        new IncarnationOutcome.ClockReported(),
        current.propose(new IncarnationCommand.ReportClock()));
  }

  @Test
  void aProcessOfAnotherNodeWithTheSameNonceIsAnotherProcess() {
    TestProcess n1 = cluster.start("n1", "same");
    TestProcess n2 = cluster.start("n2", "same");
    assertNotEquals(n1.incarnation(), n2.incarnation());
  }

  @Test
  void anUnassignedNumberIsRefused() {
    TestProcess invented = new TestProcess(cluster, N1, new IncarnationNumber(99));
    assertRejected(
        RejectionReason.SUPERSEDED_INCARNATION,
        invented.propose(new IncarnationCommand.ReportClock()));
    TestProcess unregistered = new TestProcess(cluster, N1, IncarnationNumber.NONE);
    assertRejected(
        RejectionReason.SUPERSEDED_INCARNATION,
        unregistered.propose(new IncarnationCommand.ReportClock()));
  }

  @Test
  void theNumberOfAnotherNodeIsRefused() {
    cluster.start("n1");
    TestProcess n2 = cluster.start("n2");
    TestProcess disguised = new TestProcess(cluster, N1, n2.incarnation());
    assertRejected(
        RejectionReason.SUPERSEDED_INCARNATION,
        disguised.propose(new IncarnationCommand.ReportClock()));
  }

  @Test
  void aNonceOutOfBoundsIsRefused() {
    assertRejected(RejectionReason.BAD_COMMAND, cluster.register(N1, ""));
    assertRejected(RejectionReason.BAD_COMMAND, cluster.register(N1, "x".repeat(65)));
    assertInstanceOf(
        IncarnationOutcome.IncarnationRegistered.class, cluster.register(N1, "x".repeat(64)));
  }

  @Test
  void onlyTheLatestIncarnationsOfANodeStayOnRecord() {
    TestProcess other = cluster.start("n2");
    TestProcess first = cluster.start("n1");
    TestProcess second = cluster.start("n1");
    for (int i = 0; i < IncarnationRules.KEPT_PER_NODE_MAX - 1; i++) {
      cluster.start("n1");
    }
    assertEquals(Optional.empty(), stored(first));
    assertTrue(stored(second).isPresent());
    assertTrue(stored(other).isPresent());
  }

  @Test
  void registrationFailsAfterTheLastNumberIsAssigned() {
    cluster.changeNextIncarnation(IncarnationNumber.MAX);
    assertEquals(IncarnationNumber.MAX, cluster.start("n1").incarnation().value());
    cluster.assertRejectedWithoutTrace(
        RejectionReason.INCARNATIONS_EXHAUSTED, () -> cluster.register(N1, "one more"));
    assertEquals(new IncarnationNumber(IncarnationNumber.MAX), cluster.cluster().current().get(N1));
  }

  private Optional<IncarnationRecord> stored(TestProcess process) {
    return cluster.find(view -> view.table(IncarnationRecord.TABLE).get(process.incarnation()));
  }

  @Test
  void theFeatureLevelRisesToTheHighestThatAllVotersSupport() {
    TestCluster cluster = new TestCluster();
    cluster.changeFeatureLevel(1);
    registerAt(cluster, "n1", "a", 2);
    registerAt(cluster, "n2", "b", 1);
    assertEquals(1, cluster.cluster().featureLevel(), "n3 has not registered");
    registerAt(cluster, "n3", "c", 9);
    assertEquals(1, cluster.cluster().featureLevel(), "n2 supports no higher level");
    registerAt(cluster, "n2", "d", 2);
    assertEquals(2, cluster.cluster().featureLevel());
    registerAt(cluster, "n1", "e", 1);
    assertEquals(2, cluster.cluster().featureLevel(), "the level never decreases");
  }

  /**
   * The view of a listener that was not upgraded: it would reject commands that the voters apply.
   */
  @Test
  void aNodeHaltsWhenAllVotersSupportAHigherLevelThanItDoes() {
    TestCluster cluster = new TestCluster();
    int later = FeatureLevel.LATEST + 1;
    registerAt(cluster, "n1", "p", later);
    registerAt(cluster, "n2", "p", later);
    registerAt(cluster, "n3", "p", FeatureLevel.LATEST);

    assertThrows(LaterLevelException.class, () -> registerAt(cluster, "n3", "upgraded", later));
    assertEquals(FeatureLevel.LATEST, cluster.cluster().featureLevel());
  }

  private static void registerAt(TestCluster cluster, String node, String process, int level) {
    Outcome outcome =
        cluster
            .apply(
                cluster.envelope(
                    new NodeName(node),
                    IncarnationNumber.NONE,
                    cluster.nowMillis(),
                    cluster.nextNonce(),
                    new IncarnationCommand.RegisterIncarnation(process + node, null, level)))
            .outcome();
    assertInstanceOf(IncarnationOutcome.IncarnationRegistered.class, outcome);
  }
}
