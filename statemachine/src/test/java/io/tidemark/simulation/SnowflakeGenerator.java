package io.tidemark.simulation;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Issues the parts of a snowflake: (tick, worker, sequence). It claims a worker number on demand
 * and releases it on request. A claim may return a number that it held before, even with the same
 * window, so the ticks of a number never go back across claims.
 */
final class SnowflakeGenerator {

  private static final int SEQUENCE_MAX = 3;
  private static final int WINDOWS_HELD_MAX = 2;

  private record Worker(WorkerKey key, WindowStamper stamper, WindowExtension extension) {}

  private final World world;
  private final IssuingProcess process;
  private final WorkerClass workerClass;
  private final Map<WorkerKey, WindowStamper> stampers = new HashMap<>();
  private @Nullable Worker worker;
  private boolean claiming;

  SnowflakeGenerator(World world, IssuingProcess process, WorkerClass workerClass) {
    this.world = world;
    this.process = process;
    this.workerClass = workerClass;
  }

  void issue() {
    Worker current = worker;
    if (current == null) {
      claim();
      return;
    }
    WindowStamper.Stamp stamp = current.stamper().nextOrNull();
    if (stamp != null) {
      world.ledger.issuedSnowflake(process.incarnation(), current.key(), stamp);
    }
    if (current.stamper().windows() < WINDOWS_HELD_MAX) {
      current.extension().extend();
    }
  }

  private void claim() {
    if (claiming) {
      return;
    }
    claiming = true;
    HeldSince since = process.holdingFromNow();
    process
        .proposer()
        .propose(
            TestCommands.claimWorker(workerClass, process.windowEndWanted(0)),
            OutcomeCallback.of(outcome -> claimed(outcome, since), () -> claiming = false));
  }

  private void claimed(Outcome outcome, HeldSince since) {
    claiming = false;
    if (outcome instanceof WindowOutcome.WorkerClaimed claimed) {
      WorkerKey key = claimed.worker();
      WindowStamper stamper =
          stampers.computeIfAbsent(
              key,
              absent ->
                  new WindowStamper(world, process, workerClass.timeUnitMillis(), SEQUENCE_MAX));
      WindowExtension extension =
          new WindowExtension(
              process,
              new WindowOwner.Worker(key),
              stamper,
              claimed.window().endMillis(),
              this::drop);
      worker = new Worker(key, stamper, extension);
      stamper.hold(claimed.window(), since);
    }
  }

  private void drop() {
    Worker dropped = worker;
    if (dropped != null) {
      dropped.extension().end();
      dropped.stamper().dropAll();
      worker = null;
    }
  }

  /** Stops stamping before proposing the release. */
  void release() {
    Worker released = worker;
    if (released != null) {
      drop();
      process
          .proposer()
          .propose(
              TestCommands.releaseWorker(released.key(), released.stamper().usedUntilMillis()),
              OutcomeCallback.IGNORED);
    }
  }
}
