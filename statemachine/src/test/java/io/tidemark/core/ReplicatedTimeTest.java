package io.tidemark.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.command.Reply;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ReplicatedTimeTest {

  private static final long T = TestCluster.BEGIN_MILLIS;

  private final TestCluster cluster = new TestCluster();
  private final TestProcess n1 = silent("n1");
  private final TestProcess n2 = silent("n2");
  private final TestProcess n3 = silent("n3");

  @Test
  void timeIsUnknownBeforeAMajorityHasReported() {
    assertEquals(0, time());
    report(n1, T);
    assertEquals(0, time());
    report(n2, T + 5);
    assertEquals(T, time());
  }

  @Test
  void timeIsTheLatestThatAMajorityHasReached() {
    report(n1, T);
    report(n2, T + 50);
    report(n3, T + 100);
    assertEquals(T + 50, time());
    report(n1, T + 70);
    assertEquals(T + 70, time());
  }

  @Test
  void oneFaultyClockDoesNotMoveTime() {
    report(n1, T);
    report(n2, T);
    report(n3, T + 3_600_000);
    assertEquals(T, time());
    report(n3, T + 7_200_000);
    report(n1, T + 10);
    assertEquals(T + 10, time());
  }

  @Test
  void aFaultyClockReadingIsReplacedByTheNextReport() {
    report(n1, T);
    report(n2, T);
    report(n3, T + 3_600_000);
    report(n3, T + 5);
    report(n2, T + 50);
    assertEquals(T + 5, time());
  }

  @Test
  void timeNeverGoesBack() {
    report(n1, T + 100);
    report(n2, T + 100);
    report(n1, T - 5_000);
    report(n2, T - 5_000);
    report(n3, T - 5_000);
    assertEquals(T + 100, time());
  }

  @Test
  void anInvalidClockReadingIsIgnored() {
    report(n1, T);
    report(n2, -1);
    report(n3, Long.MIN_VALUE);
    assertEquals(0, time());
    report(n2, Long.MAX_VALUE);
    report(n3, 1L << 48);
    assertEquals(0, time());
    report(n2, (1L << 48) - 1);
    assertEquals(T, time());
  }

  @Test
  void theClockOfANonVoterIsIgnored() {
    cluster.changeMembers(
        Membership.of(cluster.cluster().voters(), Set.of(new NodeName("n9")), new TreeMap<>()));
    TestProcess listener = silent("n9");
    report(n1, T);
    report(listener, T + 50);
    assertEquals(0, time());
    assertEquals(1, cluster.cluster().clockMillis().size());
  }

  @Test
  void theClockOfAFormerVoterIsDiscarded() {
    report(n1, T);
    report(n2, T + 100);
    report(n3, T + 100);
    cluster.changeVoters("n1", "n4", "n5");
    assertEquals(1, cluster.cluster().clockMillis().size());
    report(n1, T + 5_000);
    assertEquals(T + 100, time());
    report(silent("n4"), T + 4_000);
    assertEquals(T + 4_000, time());
  }

  @Test
  void theClockOfASupersededProcessIsIgnored() {
    report(n1, T);
    silent("n2");
    report(n2, T + 50);
    assertEquals(0, time());
  }

  @Test
  void fiveVotersTolerateTwoFaultyClocks() {
    cluster.changeVoters("n1", "n2", "n3", "n4", "n5");
    report(n1, T + 1);
    report(n2, T + 2);
    report(n3, T + 3);
    report(silent("n4"), T + 9_000_000);
    report(silent("n5"), T + 9_000_001);
    assertEquals(T + 3, time());
  }

  @Test
  void fourVotersTolerateOnlyOneFaultyClock() {
    cluster.changeVoters("n1", "n2", "n3", "n4");
    report(n1, T + 9_000_000);
    report(n2, T + 1);
    assertEquals(0, time());
    report(n3, T + 2);
    assertEquals(T + 1, time());
  }

  @Test
  void eachReplyCarriesTheTimeAfterItsCommand() {
    report(n1, T);
    Reply reply =
        cluster.apply(
            cluster.envelope(
                n2.node(), n2.incarnation(), T + 7, 1, new IncarnationCommand.ReportClock()));
    assertEquals(T, reply.replicatedTimeMillis());
  }

  /** A process that registered without a valid clock reading. */
  private TestProcess silent(String node) {
    NodeName name = new NodeName(node);
    Reply reply =
        cluster.apply(
            cluster.envelope(
                name,
                IncarnationNumber.NONE,
                -1,
                cluster.nextNonce(),
                TestCommands.registerIncarnation("p" + cluster.nextNonce())));
    return new TestProcess(
        cluster, name, ((IncarnationOutcome.IncarnationRegistered) reply.outcome()).number());
  }

  private void report(TestProcess process, long clockMillis) {
    process.proposeAt(clockMillis, new IncarnationCommand.ReportClock());
  }

  private long time() {
    return cluster.cluster().replicatedTimeMillis();
  }
}
