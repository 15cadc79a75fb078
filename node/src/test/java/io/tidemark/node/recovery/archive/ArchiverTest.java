package io.tidemark.node.recovery.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.value.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ArchiverTest {

  private static final NodeName FAST = new NodeName("fast");
  private static final NodeName SLOW = new NodeName("slow");
  private static final NodeName HUNG = new NodeName("hung");

  @Test
  void aSlowVoterTakesOverOnlyIfThatEndsAnOutage() {
    assertEquals(List.of(FAST), successors(true, HUNG, SLOW, FAST));
    assertEquals(List.of(SLOW), successors(true, HUNG, SLOW));
    assertEquals(List.of(), successors(false, HUNG, SLOW));
  }

  private static List<NodeName> successors(boolean sync, NodeName... voters) {
    return Archiver.successors(List.of(voters), it -> !it.equals(HUNG), FAST::equals, sync);
  }
}
