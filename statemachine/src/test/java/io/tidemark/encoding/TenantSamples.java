package io.tidemark.encoding;

import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.tenant.DailyUsage;
import io.tidemark.core.tenant.TenantCommand;
import io.tidemark.core.tenant.TenantOutcome;
import java.util.List;

/** One sample of each type that concerns the states and the usage of tenants. */
final class TenantSamples {

  static final TenantRecord SUSPENDED = tenant(true, TenantRecord.Predecessor.NONE);
  static final TenantRecord SUCCESSOR = tenant(false, new TenantRecord.Predecessor(4_711, 9));
  static final DeletedTenant DELETED =
      new DeletedTenant(SUCCESSOR, 1_900_000_000_002L, true, 1_500);
  static final PersonRecord PERSON =
      new PersonRecord(EventSamples.PERSON.principal(), Samples.TENANT);
  static final DailyUsage.Key USAGE_KEY = new DailyUsage.Key(Samples.TENANT, 90);
  static final DailyUsage USAGE = new DailyUsage(21_990, 1_200, 300, 45);
  static final List<Outcome> OUTCOMES =
      List.of(
          new TenantOutcome.PurgeProgress(DELETED, false),
          Outcome.Rejected.of(RejectionReason.TENANT_SUSPENDED, "no"));
  static final List<Command> COMMANDS =
      List.of(
          new TenantCommand.SetSuspended(Samples.TENANT, true),
          new TenantCommand.Undelete(Samples.TENANT),
          new TenantCommand.BeginPurge(Samples.TENANT),
          new TenantCommand.PurgeRows(
              Samples.TENANT,
              new TenantCommand.Keys<>(
                  RangeRecord.TABLE,
                  List.of(new RangeKey(Samples.LINE, 1), new RangeKey(Samples.LINE, 1_000))),
              true));

  private TenantSamples() {}

  private static TenantRecord tenant(boolean suspended, TenantRecord.Predecessor predecessor) {
    return new TenantRecord(
        Samples.TENANT,
        new TenantLimits(100, 5_000, 7),
        2,
        1_900_000_000_001L,
        21_990,
        64,
        suspended,
        predecessor);
  }
}
