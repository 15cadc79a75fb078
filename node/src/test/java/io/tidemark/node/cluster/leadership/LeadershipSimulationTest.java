package io.tidemark.node.cluster.leadership;

import static io.tidemark.node.cluster.leadership.Condition.DOWN;
import static io.tidemark.node.cluster.leadership.Condition.DRAINED;
import static io.tidemark.node.cluster.leadership.Condition.FSYNC_1300_MILLIS;
import static io.tidemark.node.cluster.leadership.Condition.NO_ARCHIVE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.node.cluster.leadership.Situation.Fault;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows what the separate rules do when two conditions meet. */
final class LeadershipSimulationTest {

  @Test
  void aDrainedVoterAndTheArchiveTradeLeadership() {
    Situation situation =
        Situation.of(3, Fault.of(DRAINED, 1), Fault.of(NO_ARCHIVE, 2, 3)).with(ArchiveMode.SYNC);
    SimulatedCluster cluster = new SimulatedCluster(situation).runUntil(60_000);
    assertTrue(cluster.elections.size() > 20, cluster::toString);
  }

  @Test
  void aSlowVoterAndOneThatIsDownElectNobody() {
    Situation situation =
        Situation.of(
            3,
            Fault.of(DOWN, 3),
            Fault.of(FSYNC_1300_MILLIS, 2),
            Fault.of(DOWN, 1).from(10_600).until(11_000));
    SimulatedCluster cluster = new SimulatedCluster(situation).runUntil(70_000);
    assertTrue(cluster.outageMillis() >= 60_000, cluster::toString);
  }

  @Test
  void otherPairsViolateTheInvariantsToo() {
    List<String> violations =
        Pairs.of(3, 0).stream().flatMap(it -> Invariants.violation(it).stream()).toList();
    assertTrue(violations.size() > 2, violations::toString);
  }
}
