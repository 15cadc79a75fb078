package io.tidemark.node.cluster.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.cluster.formation.RollbackModel.Disk;
import io.tidemark.node.cluster.formation.RollbackModel.Exit;
import io.tidemark.node.cluster.formation.RollbackModel.Machine;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An older copy serves with a follower. The intact voter runs, and reaches only the follower. */
final class DisputeTest {

  private static final Set<String> MEMBERS = Set.of("n1", "n2", "n3");

  private final RollbackModel model = new RollbackModel(3);
  private final Machine older = model.machines.get(0);
  private final Machine intact = model.machines.get(1);
  private final Machine follower = model.machines.get(2);

  @BeforeEach
  void runASecondHistory() {
    model.machines.forEach(model::start);
    model.meet();
    assertNotNull(model.serve(2));
    model.stop(follower);
    Disk snapshot = older.disk;
    assertNotNull(model.serve(3));
    intact.cutOff = true;
    model.stop(older);
    older.disk = snapshot;
    older.record = null;
    model.start(older);
    model.start(follower);
    model.meet();
    assertNotNull(model.serve(4));
    intact.cutOff = false;
    intact.unreachable.add(older);
  }

  @Test
  void theSecondHistoryEndsEvenIfTheIntactNodeHaltsFirst() {
    model.callRoll(follower);
    assertEquals(Exit.TWO_HISTORIES, intact.exit);

    model.meet();

    assertEquals(Exit.TWO_HISTORIES, follower.exit);
    assertNull(model.serve(1));
  }

  @Test
  void theFollowerWaitsAfterItsRestartAlthoughTheIntactNodeIsCutOffAgain() {
    model.callRoll(intact);
    intact.cutOff = true;

    model.meet();

    assertEquals(Exit.TWO_HISTORIES, follower.exit);
    assertNull(model.serve(1));
  }

  @Test
  void aNodeThatFindsTheDisputeAtItsStartKeepsIt() {
    model.stop(follower);
    model.start(follower);
    model.meet();
    model.stop(intact);

    model.stop(follower);
    model.start(follower);
    model.meet();

    assertNull(model.serve(1));
  }

  @Test
  void emptyingTheOtherSideFreesOnlyTheIntactNode() {
    model.callRoll(follower);
    model.meet();

    intact.sightings().compare(follower.name, Map.of(), MEMBERS);
    follower.sightings().compare(intact.name, Map.of(), MEMBERS);

    assertFalse(intact.sightings().dispute().isPresent());
    assertTrue(follower.sightings().dispute().isPresent());
  }

  @Test
  void removingTheOtherSideFreesOnlyTheIntactNode() {
    model.callRoll(follower);
    model.meet();

    intact.sightings().retainDisputes(Set.of(older.name, intact.name));
    follower.sightings().retainDisputes(Set.of(older.name, follower.name));

    assertFalse(intact.sightings().dispute().isPresent());
    assertTrue(follower.sightings().dispute().isPresent());
  }

  @Test
  void removingTheOlderCopyEndsNoDispute() {
    model.callRoll(follower);

    intact.sightings().compare(follower.name, follower.sightings().others(), Set.of("n2", "n3"));

    assertTrue(intact.sightings().dispute().isPresent());
  }
}
