package io.tidemark.core.time;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TimeRulesTest {

  private static final long T = TestCluster.BEGIN_MILLIS;
  private static final long DAY = 86_400_000;
  private static final long FAR = T + 4_000 * DAY;
  private static final Command REPORT = new IncarnationCommand.ReportClock();

  private final TestCluster cluster = new TestCluster();
  private final TestProcess n1 = cluster.start("n1");
  private final TestProcess n2 = cluster.start("n2");
  private final TestProcess n3 = cluster.start("n3");
  private final Command reserve =
      TestProcess.reserveCommand(n1.put("orders", SequenceRule.DEFAULT), 1, 1);

  @Test
  void aJumpIsHeldAndLeavesNoTraceOnceTheClocksReturn() {
    Map<String, String> before = cluster.dump();
    majorityReports(FAR);
    assertHeld();
    majorityReports(T + 5);
    assertEquals(T + 5, time());
    assertEquals(before, cluster.dump());
    n3.granted(LineOutcome.RangeReserved.class, reserve);
  }

  @Test
  void aStepOfExactlyTheLimitIsTaken() {
    assertRejected(
        RejectionReason.BAD_COMMAND, n1.propose(new TimeCommand.SetStepLimit(Long.MAX_VALUE)));
    n1.granted(TimeOutcome.class, new TimeCommand.SetStepLimit(DAY));
    majorityReports(T + DAY + 1);
    assertHeld();
    assertRejected(RejectionReason.TIME_HELD, n3.propose(new TimeCommand.SetStepLimit(2 * DAY)));
    majorityReports(T + DAY);
    assertEquals(T + DAY, time());
  }

  @Test
  void onlyTheConfirmedTimeIsAccepted() {
    n3.granted(TimeOutcome.class, new TimeCommand.AcceptStep(FAR));
    majorityReports(FAR);
    for (long other : List.of(T, FAR + DAY, Long.MIN_VALUE, Long.MAX_VALUE)) {
      assertRejected(
          RejectionReason.PRECONDITION_FAILED, n3.propose(new TimeCommand.AcceptStep(other)));
    }
    assertHeld();
    n3.granted(TimeOutcome.class, new TimeCommand.AcceptStep(FAR + 60_000));
    assertEquals(FAR, time());
    assertTrue(cluster.dump().toString().contains("time.accepted"));
    n3.granted(LineOutcome.RangeReserved.class, reserve);
  }

  @Test
  void aColdStartDoesNotAcceptAJump() {
    restartAtFarTime(n1, n2);
    assertHeld();
  }

  @Test
  void olderDataOpensAfterAnyTime() {
    TestCluster old = new TestCluster();
    for (int level : List.of(FeatureLevel.TIME_STEP_LIMIT - 1, FeatureLevel.TIME_STEP_LIMIT)) {
      long now = level < FeatureLevel.TIME_STEP_LIMIT ? T : FAR;
      for (NodeName voter : old.cluster().voters()) {
        old.apply(
            old.envelope(
                voter,
                IncarnationNumber.NONE,
                now,
                old.nextNonce(),
                new IncarnationCommand.RegisterIncarnation("p" + level, null, level)));
      }
      assertEquals(level, old.cluster().featureLevel());
      assertEquals(now, old.cluster().replicatedTimeMillis());
    }
  }

  @Test
  void anIssuerRegistersButIsGrantedNothing() {
    majorityReports(FAR);
    NodeName name = new NodeName("i1");
    IncarnationNumber number =
        new TestProcess(cluster, name, IncarnationNumber.NONE)
            .granted(IssuerOutcome.Leased.class, new IssuerCommand.Register("p", "", "", ""))
            .incarnation();
    assertRejected(
        RejectionReason.TIME_HELD, new TestProcess(cluster, name, number).propose(reserve));
  }

  @Test
  void theClocksOfAnEntryOverruleTheStoredOnes() {
    carry(n1, n2, FAR);
    assertRejected(RejectionReason.TIME_HELD, n1.proposeAt(FAR, reserve));
    majorityReports(FAR);
    carry(n3, n2, T + 5);
    assertFalse(cluster.store.read(TimeStepRecord::of).isHeld());
    assertEquals(T + 5, time());
  }

  private void restartAtFarTime(TestProcess... processes) {
    for (TestProcess process : processes) {
      process.proposeAt(FAR, TestCommands.registerIncarnation("restarted"));
      assertFalse(cluster.cluster().current().containsValue(process.incarnation()));
    }
  }

  private void carry(TestProcess proposer, TestProcess other, long millis) {
    Envelope report =
        cluster.envelope(
            proposer.node(), proposer.incarnation(), millis, cluster.nextNonce(), REPORT);
    Entry entry = new Entry(List.of(report), Map.of(other.node(), millis));
    cluster.store.writeOnly(tables -> ReplicatedState.apply(tables, cluster.nextPosition(), entry));
  }

  private void majorityReports(long millis) {
    n1.proposeAt(millis, REPORT);
    n2.proposeAt(millis, REPORT);
  }

  private void assertHeld() {
    assertRejected(RejectionReason.TIME_HELD, n3.propose(reserve));
    assertEquals(T, time());
  }

  private long time() {
    return cluster.cluster().replicatedTimeMillis();
  }
}
