package io.tidemark.core.incarnation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.fault.LaterLevelException;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class FinishUpgradeTest {

  private static final Command FINISH = new IncarnationCommand.FinishUpgrade(6);

  private final TestCluster cluster = new TestCluster();
  private final TestProcess n1 = start("n1", "a", 5);

  @BeforeEach
  void formAtLevel5() {
    start("n2", "a", 6);
    start("n3", "a", 6);
  }

  @Test
  void theLevelRisesOnceAndLeavesOneEvent() {
    assertEquals(5, cluster.cluster().featureLevel());
    assertEquals(new IncarnationOutcome.UpgradeFinished(5, 6), n1.propose(FINISH));
    assertEquals(new IncarnationOutcome.UpgradeFinished(6, 6), n1.propose(FINISH));
    assertEquals(6, cluster.cluster().featureLevel());
    List<String> events = upgradeEvents();
    assertEquals(1, events.size());
    assertTrue(events.getFirst().matches(".*\"from\":\"?5\"?,\"to\":\"?6.*"), events::toString);
  }

  @Test
  void theLevelNeverFalls() {
    n1.propose(FINISH);
    assertEquals(
        new IncarnationOutcome.UpgradeFinished(6, 6),
        n1.propose(new IncarnationCommand.FinishUpgrade(5)));
    start("n1", "b", 5);
    assertEquals(6, cluster.cluster().featureLevel());
  }

  @Test
  void aSupersededProcessFinishesTooBecauseEarlierReleasesHaltAtTheEntry() {
    start("n1", "b", 5);
    assertEquals(new IncarnationOutcome.UpgradeFinished(5, 6), n1.propose(FINISH));
  }

  @Test
  void aRolledBackVoterWithdrawsWhatItAnnounced() {
    start("n2", "rolled back", 5);
    start("n1", "b", 6);
    assertEquals(5, cluster.cluster().featureLevel());
  }

  @Test
  void aNodeHaltsAtALevelThatItDoesNotSupport() {
    Command later = new IncarnationCommand.FinishUpgrade(FeatureLevel.LATEST + 1);
    assertThrows(LaterLevelException.class, () -> n1.propose(later));
    assertEquals(5, cluster.cluster().featureLevel());
  }

  private TestProcess start(String name, String process, int level) {
    NodeName node = new NodeName(name);
    Command register = new IncarnationCommand.RegisterIncarnation(process, null, level);
    TestProcess unregistered = new TestProcess(cluster, node, IncarnationNumber.NONE);
    return new TestProcess(
        cluster,
        node,
        unregistered.granted(IncarnationOutcome.IncarnationRegistered.class, register).number());
  }

  private List<String> upgradeEvents() {
    List<String> lines = new ArrayList<>();
    cluster.store.read(view -> {
      view.table(EventRecord.TABLE).scanAll((_, event) -> lines.add(event.line()));
      return lines;
    });
    return lines.stream().filter(line -> line.contains("cluster.upgraded")).toList();
  }
}
