package io.tidemark.node.issue.simulation;

import io.tidemark.node.config.Limit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs the real issuing code of three or five nodes over the real core, in virtual time. The seed
 * determines every event. A minute of requests, changes and faults is followed by a quiet time,
 * after which every node must serve again.
 */
final class IssuingSimulation {

  private static final long FAULTY_MILLIS = 60_000;

  /** The last fault ends, a late registration supersedes a process, and that one restarts. */
  private static final long SETTLE_MILLIS =
      Faults.MILLIS_MAX + SimulatedLog.LATE_MILLIS_MAX + 2 * SimulatedNode.RESTART_MILLIS_MAX;

  private final World world;
  private final SimulatedCluster cluster;
  private final Workload workload;

  private IssuingSimulation(World world) {
    this.world = world;
    this.cluster = new SimulatedCluster(world, world.chance.oneOf(List.of(3, 3, 5)));
    this.workload = new Workload(world, cluster);
  }

  /** Runs a seed. It times out if the code under test blocks in real time, or spins. */
  static World run(long seed, boolean traced) {
    World world = new World(seed, traced);
    // Switching between virtual threads is much cheaper than waking a platform thread.
    CompletableFuture.runAsync(() -> new IssuingSimulation(world).run(), Thread::startVirtualThread)
        .orTimeout(2, TimeUnit.MINUTES)
        .join();
    return world;
  }

  private void run() {
    cluster.members.forEach(member -> SimulatedNode.start(world, cluster, member));
    try {
      pass(100);
      workload.createNamespaces();
      runWithFaults();
      pass(SETTLE_MILLIS);
      requireProgress();
    } catch (RuntimeException e) {
      world.threw(e);
    } finally {
      cluster.members.forEach(member -> member.node.process.kill());
    }
  }

  private void runWithFaults() {
    Faults faults = new Faults(world, cluster);
    repeat(world.chance.oneOf(List.of(50, 150, 500)), workload::request);
    repeat(world.chance.oneOf(List.of(2_000, 15_000)), workload::administer);
    repeat(world.chance.oneOf(List.of(1_500, 5_000)), faults::inject);
    pass(FAULTY_MILLIS);
    faults.heal();
  }

  /** Schedules an action at random intervals throughout the time of the faults. */
  private void repeat(long intervalMillisMax, Runnable action) {
    for (long at = 100; at < FAULTY_MILLIS; at += world.chance.between(0, intervalMillisMax)) {
      world.scheduler.after(at, action);
    }
  }

  private void requireProgress() {
    for (Member member : cluster.members) {
      if (!member.node.isSettled()) {
        world.violated(Invariant.PROGRESS, member + " has a waiting request or reservation");
      }
    }
    workload.probe();
    pass(world.limits.get(Limit.REQUEST_MILLIS_MAX) + 100);
    if (workload.unansweredProbes() > 0) {
      world.violated(Invariant.PROGRESS, "a request outlasted its deadline");
    }
  }

  private void pass(long millis) {
    world.scheduler.runUntil(world.nowMillis() + millis);
  }
}
