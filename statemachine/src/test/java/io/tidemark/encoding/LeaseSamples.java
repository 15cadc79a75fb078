package io.tidemark.encoding;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseEnd;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.lease.LeaseRecord;
import io.tidemark.core.lease.PoolNumberKey;
import io.tidemark.core.lease.PoolNumberRecord;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.core.window.WorkerRecord;
import io.tidemark.layout.SnowflakeLayout;
import java.util.List;

/** One sample of each lease type. No two fields have the same value. */
final class LeaseSamples {

  static final NamespaceKey KEY = new NamespaceKey(Samples.TENANT, Samples.ORDERS);
  static final LeaseRecord LEASE =
      new LeaseRecord("Kasse 7 / für", 1_800_000_000_000_001L, 1_800_000_030_000L);
  static final LeaseEnd END = new LeaseEnd(1_800_000_030_000L, KEY);
  static final PoolRecord POOL = new PoolRecord(10, 17, null);
  static final PoolNumberKey NUMBER_KEY = new PoolNumberKey(KEY, 1_023);
  static final PoolNumberRecord NUMBER =
      new PoolNumberRecord("pod-7", Samples.DAY, 1_800_000_000_000_002L);

  static final WorkerRange WORKERS = new WorkerRange(512, 1_023);
  static final WorkerRecord WORKER_OF_RANGE =
      new WorkerRecord(new IncarnationNumber(77), new NodeName("n3"), Samples.DAY, 5, WORKERS);

  static final PoolRecord POOL_OF_RANGE = new PoolRecord(10, 17, WORKERS);
  static final Outcome KEPT_WORKERS =
      new LeaseOutcome.NumberClaimed(1_023, Samples.DAY, 1_800_000_000_000_002L, true);

  private LeaseSamples() {}

  static List<Command> commands() {
    return List.of(
        new LeaseCommand.Acquire(Samples.ORDERS, "Kasse 7 / für", 30_000),
        new LeaseCommand.Release(Samples.ORDERS, 1_800_000_000_000_001L),
        new LeaseCommand.ClaimNumber(Samples.ORDERS, "pod-7", 10, 60_000, null));
  }

  /** The commands that carry a range of worker numbers. */
  static List<Command> commandsWithWorkers() {
    WorkerKey worker = new WorkerKey(WorkerClass.DEFAULT, 600);
    SnowflakeRule layout = SnowflakeRule.of(SnowflakeLayout.DEFAULT).withWorkers(WORKERS);
    return List.of(
        new LeaseCommand.ClaimNumber(Samples.ORDERS, "pod-7", 10, 60_000, WORKERS),
        new WindowCommand.ClaimWorker(WorkerClass.DEFAULT, 1_800_000_033_000L, WORKERS),
        new WindowCommand.ExtendWindow(
            new WindowOwner.Worker(worker), 1_800_000_033_000L, 1_800_000_044_000L, WORKERS),
        new WindowCommand.ReleaseWorker(worker, 1_800_000_040_000L, WORKERS),
        TestCommands.putNamespace(
            Samples.ORDERS,
            NamespaceRule.of(Kind.SNOWFLAKE, new Form.LaidOut(layout)),
            new Precondition.Absent()));
  }

  static List<Outcome> outcomes() {
    return List.of(
        new LeaseOutcome.Leased(LEASE, true, 30_000),
        new LeaseOutcome.Released(true),
        new LeaseOutcome.NumberClaimed(1_023, Samples.DAY, 1_800_000_000_000_002L, false));
  }
}
