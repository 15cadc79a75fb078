package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseEnd;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.lease.LeaseRecord;
import io.tidemark.core.lease.PoolNumberKey;
import io.tidemark.core.lease.PoolNumberRecord;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.value.NamespaceKey;
import java.util.List;

/** One sample of each lease type. No two fields have the same value. */
final class LeaseSamples {

  static final NamespaceKey KEY = new NamespaceKey(Samples.TENANT, Samples.ORDERS);
  static final LeaseRecord LEASE =
      new LeaseRecord("Kasse 7 / für", 1_800_000_000_000_001L, 1_800_000_030_000L);
  static final LeaseEnd END = new LeaseEnd(1_800_000_030_000L, KEY);
  static final PoolRecord POOL = new PoolRecord(10, 17);
  static final PoolNumberKey NUMBER_KEY = new PoolNumberKey(KEY, 1_023);
  static final PoolNumberRecord NUMBER =
      new PoolNumberRecord("pod-7", Samples.DAY, 1_800_000_000_000_002L);

  private LeaseSamples() {}

  static List<Command> commands() {
    return List.of(
        new LeaseCommand.Acquire(Samples.ORDERS, "Kasse 7 / für", 30_000),
        new LeaseCommand.Release(Samples.ORDERS, 1_800_000_000_000_001L),
        new LeaseCommand.ClaimNumber(Samples.ORDERS, "pod-7", 10, 60_000));
  }

  static List<Outcome> outcomes() {
    return List.of(
        new LeaseOutcome.Leased(LEASE, true, 30_000),
        new LeaseOutcome.Released(true),
        new LeaseOutcome.NumberClaimed(1_023, Samples.DAY, 1_800_000_000_000_002L));
  }
}
