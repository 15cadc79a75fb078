package io.tidemark.node.cluster.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.Probe.ObservedProgress;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StaleDiskCheckTest {

  private static final ObservedProgress OWN = new ObservedProgress(4, "process-4", 100);

  @Test
  void aDiskWithEverythingThatPeersHaveSeenIsAccepted() {
    assertEquals(Optional.empty(), check(new ObservedProgress(4, "process-4", 100)));
    assertEquals(Optional.empty(), check(new ObservedProgress(3, "process-3", 99)));
    assertEquals(Optional.empty(), check(ObservedProgress.NOTHING));
  }

  @Test
  void aNodeKilledBetweenRegisteringAndStoringItsIncarnationIsAccepted() {
    assertEquals(
        Optional.empty(),
        StaleDiskCheck.finding(
            new ObservedProgress(4, "process-5", 100),
            observations(new ObservedProgress(5, "process-5", 100))));
  }

  @Test
  void aDiskThatLacksAnIncarnationIsRefused() {
    assertTrue(
        check(new ObservedProgress(5, "process-5", 0)).orElseThrow().contains("incarnation 5"));
  }

  @Test
  void aDiskThatLacksAnEntryIsRefused() {
    assertTrue(check(new ObservedProgress(0, "", 101)).orElseThrow().contains("log index 101"));
  }

  private static Optional<String> check(ObservedProgress seen) {
    return StaleDiskCheck.finding(OWN, observations(seen));
  }

  private static SortedMap<NodeName, ObservedProgress> observations(ObservedProgress seen) {
    TreeMap<NodeName, ObservedProgress> observations = new TreeMap<>();
    observations.put(new NodeName("n2"), ObservedProgress.NOTHING);
    observations.put(new NodeName("n3"), seen);
    return observations;
  }
}
