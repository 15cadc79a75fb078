package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PendingConfigurationsTest {

  private static final Membership TWO =
      Membership.ofVoters(Set.of(new NodeName("n1"), new NodeName("n2")));
  private static final Membership ONE = Membership.ofVoters(Set.of(new NodeName("n1")));

  private final PendingConfigurations seen = new PendingConfigurations();

  @Test
  void aConfigurationTakesEffectWhenTheLogReachesIt() {
    seen.add(at(1, 5), TWO);
    assertNull(seen.take(at(1, 4)));
    assertEquals(TWO, seen.take(at(1, 5)));
    assertNull(seen.take(at(1, 5)));
  }

  @Test
  void aConfigurationFromASnapshotDoesNotReplaceTheOneBeingApplied() {
    seen.add(at(1, 5), ONE);
    seen.add(at(1, 9), TWO);
    assertEquals(ONE, seen.take(at(1, 5)));
    assertEquals(TWO, seen.take(at(1, 9)));
  }

  @Test
  void aConfigurationOverwrittenByAnotherLeaderNeverTakesEffect() {
    seen.add(at(1, 9), TWO);
    assertNull(seen.take(at(2, 9)));
  }

  @Test
  void configurationsThatTheLogHasPassedAreDiscarded() {
    seen.add(at(1, 3), ONE);
    assertNull(seen.take(at(1, 7)));
    assertNull(seen.take(at(1, 3)));
  }

  private static LogPosition at(long term, long index) {
    return new LogPosition(term, index);
  }
}
