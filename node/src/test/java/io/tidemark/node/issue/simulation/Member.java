package io.tidemark.node.issue.simulation;

import io.tidemark.core.state.Store;
import io.tidemark.core.value.NodeName;
import java.time.Instant;
import java.time.InstantSource;

/** A voter's machine, which outlives its processes: its replica, its wall clock and its faults. */
final class Member implements InstantSource {

  final NodeName name;
  final Store store;

  /** The index of the last entry in the store. */
  int applied;

  long clockOffsetMillis;
  long cutOffUntilMillis;

  /** Until then, the replica applies entries only for a linearizable read. */
  long laggingUntilMillis;

  /** The latest process, which may be dead. */
  SimulatedNode node;

  private final World world;

  Member(World world, NodeName name, Store store) {
    this.world = world;
    this.name = name;
    this.store = store;
  }

  boolean isReachable() {
    return node.process.isRunning() && world.nowMillis() >= cutOffUntilMillis;
  }

  @Override
  public Instant instant() {
    return Instant.ofEpochMilli(world.nowMillis() + clockOffsetMillis);
  }

  @Override
  public String toString() {
    return name.toString();
  }
}
