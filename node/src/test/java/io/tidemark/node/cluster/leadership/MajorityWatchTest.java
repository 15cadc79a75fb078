package io.tidemark.node.cluster.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.value.NodeName;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MajorityWatchTest {

  private static final long SILENCE_MAX = 2_000;

  private final Followers raft = new Followers();
  private int moves;
  private final MajorityWatch watch = new MajorityWatch(raft, SILENCE_MAX, () -> moves++);

  @Test
  void aLeaderWithoutResponsesStepsDownAtTheThirdCheck() {
    raft.leadsFor(60_000).silent("n2", 2_001).silent("n3", 9_000);
    check(2);
    assertEquals(0, raft.stepsDown);
    check(1);
    assertEquals(1, raft.stepsDown);
  }

  @Test
  void aStepDownThatMustBeRepeatedIsOneMove() {
    raft.leadsFor(60_000).silent("n2", 9_000).silent("n3", 9_000);
    check(9);
    assertEquals(3, raft.stepsDown);
    assertEquals(1, moves);
  }

  @Test
  void aResponseFromOneOfTwoPeersIsAMajority() {
    raft.leadsFor(60_000).silent("n2", SILENCE_MAX).silent("n3", 90_000);
    check(10);
    assertEquals(0, raft.stepsDown);
  }

  @Test
  void aLeaderThatWasPausedWaitsForResponsesBeforeDeciding() {
    raft.leadsFor(60_000).silent("n2", 70_000).silent("n3", 70_000);
    check(2);
    raft.silent("n2", 3);
    check(1);
    raft.silent("n2", 70_000);
    check(2);
    assertEquals(0, raft.stepsDown);
  }

  @Test
  void aNewLeaderGetsTimeToContactItsPeers() {
    raft.leadsFor(SILENCE_MAX).silent("n2", 9_000).silent("n3", 9_000);
    check(10);
    assertEquals(0, raft.stepsDown);
  }

  @Test
  void aFollowerNeverStepsDown() {
    check(10);
    assertEquals(0, raft.stepsDown);
  }

  private void check(int times) {
    for (int i = 0; i < times; i++) {
      watch.poll();
    }
  }

  /** Three voters, of which n1 is this node. */
  private static final class Followers implements MajorityWatch.Raft {

    private final SortedMap<NodeName, Long> silentMillis = new TreeMap<>();
    private long leadsMillis;
    private int stepsDown;

    Followers leadsFor(long millis) {
      leadsMillis = millis;
      return this;
    }

    Followers silent(String follower, long millis) {
      silentMillis.put(new NodeName(follower), millis);
      return this;
    }

    @Override
    public NodeName self() {
      return new NodeName("n1");
    }

    @Override
    public long leaderForMillis() {
      return leadsMillis;
    }

    @Override
    public SortedMap<NodeName, Long> silentMillis() {
      return silentMillis;
    }

    @Override
    public boolean isMajority(Set<NodeName> members) {
      return members.size() >= 2;
    }

    @Override
    public void stepDown() {
      stepsDown++;
    }
  }
}
