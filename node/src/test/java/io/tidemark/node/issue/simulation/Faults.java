package io.tidemark.node.issue.simulation;

import io.tidemark.simulation.Chance;
import java.util.List;

/** Injects faults into a cluster. Each ends by itself, or with {@link #heal}. */
final class Faults {

  /** Long enough for a confirmation to expire. */
  static final long MILLIS_MAX = 2 * World.HOLD_MILLIS;

  private final World world;
  private final Chance chance;
  private final SimulatedCluster cluster;
  private long clockOffsetMillisMax;

  Faults(World world, SimulatedCluster cluster) {
    this.world = world;
    this.chance = world.chance;
    this.cluster = cluster;
  }

  void inject() {
    Member member = chance.oneOf(cluster.members);
    SimulatedNode node = member.node;
    long millis = chance.between(1, MILLIS_MAX);
    switch (chance.between(1, 10)) {
      case 1 -> {
        world.happened(Happening.PARTITION, member);
        member.cutOffUntilMillis = world.nowMillis() + millis;
      }
      case 2 -> {
        world.happened(Happening.ELECTION, member);
        cluster.electionEndMillis = world.nowMillis() + millis / 3;
      }
      case 3 -> {
        world.happened(Happening.CRASH, member);
        node.crash();
      }
      case 4 -> {
        world.happened(Happening.STOP, member);
        node.process.after(0, node::stop);
      }
      case 5 -> {
        world.happened(Happening.PAUSE, member);
        node.process.pause(millis);
      }
      case 6 -> {
        world.happened(Happening.DRAIN, member);
        node.process.after(0, node::drain);
      }
      case 7 -> stepClock(member);
      case 8 -> member.laggingUntilMillis = world.nowMillis() + millis;
      default -> cluster.unreliablePercent = chance.oneOf(List.of(0, 5, 20, 50));
    }
  }

  private void stepClock(Member member) {
    world.happened(Happening.CLOCK_STEP, member);
    long boundMillis = chance.oneOf(List.of(0L, 10_000L, 7_200_000L));
    member.clockOffsetMillis = chance.between(-boundMillis, boundMillis);
    clockOffsetMillisMax = Math.max(clockOffsetMillisMax, member.clockOffsetMillis);
  }

  /** Makes messages reliable. All clocks follow the fastest, because replicated time may have. */
  void heal() {
    cluster.unreliablePercent = 0;
    cluster.members.forEach(member -> member.clockOffsetMillis = clockOffsetMillisMax);
  }
}
