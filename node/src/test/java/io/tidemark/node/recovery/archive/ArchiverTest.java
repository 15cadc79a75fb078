package io.tidemark.node.recovery.archive;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.value.NodeName;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

final class ArchiverTest {

  private static final NodeName FAST = new NodeName("fast");
  private static final NodeName SLOW = new NodeName("slow");
  private static final NodeName HUNG = new NodeName("hung");
  private static final NodeName LEADER = new NodeName("leader");

  @Test
  void onlyVotersThatCanWriteReplaceALeaderThatCannot() {
    assertEquals(List.of(FAST), betterWriters(FAST::equals));
    assertEquals(List.of(), betterWriters(_ -> true));
    assertEquals(List.of(), betterWriters(_ -> false));
  }

  @Test
  void anOutageThatEndsDuringTheTestsChangesNoLeader() {
    for (int failures = 0; failures <= 6; failures++) {
      AtomicInteger left = new AtomicInteger(failures);
      assertEquals(List.of(), betterWriters(_ -> left.getAndDecrement() <= 0));
    }
  }

  @Test
  void aVoterThatPassesOnlyOnceDoesNotTakeOver() {
    AtomicInteger tests = new AtomicInteger();
    assertEquals(List.of(), betterWriters(it -> it.equals(FAST) && tests.getAndIncrement() == 0));
  }

  @Test
  void aSlowVoterTakesOverOnlyIfThatEndsAnOutage() {
    assertEquals(List.of(FAST), successors(true, HUNG, SLOW, FAST));
    assertEquals(List.of(SLOW), successors(true, HUNG, SLOW));
    assertEquals(List.of(), successors(false, HUNG, SLOW));
  }

  private static List<NodeName> betterWriters(Predicate<NodeName> canWrite) {
    return Archiver.betterWriters(
        LEADER, List.of(LEADER, FAST, SLOW), voter -> completedFuture(canWrite.test(voter)));
  }

  private static List<NodeName> successors(boolean sync, NodeName... voters) {
    return Archiver.successors(List.of(voters), it -> !it.equals(HUNG), FAST::equals, sync);
  }
}
