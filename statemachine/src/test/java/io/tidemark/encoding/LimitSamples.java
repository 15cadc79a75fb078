package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.limit.LimitOutcome;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import java.util.List;

/** One sample of each type that concerns limits. No two fields have the same value. */
final class LimitSamples {

  static final HistoryLimits LIMITS = new HistoryLimits(5_000_000_001L, 6_000_000_002L, 70_003);
  static final Command COMMAND = new LimitCommand.SetLimits(5_000_000_001L, 0, 70_003);
  static final Outcome OUTCOME = new LimitOutcome.LimitsSet(LIMITS);
  static final CompensationKey SWEEP_CURSOR =
      new CompensationKey(new TenantId("acme"), "0123456789abcdef01234567", 17);
  static final Command ALLOW_SPELLINGS = new LimitCommand.SetLimits(0, 0, 0, true);
  static final Command PUT_SPELLING =
      new NamespaceCommand.PutNamespace(
          Samples.ORDERS,
          NamespaceRule.of(SequenceRule.DEFAULT),
          new Precondition.Absent(),
          false,
          false,
          "Orders");
  static final RegisterSamples.Extended<NamespaceRecord> SPELLED =
      new RegisterSamples.Extended<>(
          "with-a-spelling",
          TableEncoding.NAMESPACES,
          NamespaceRecord.of(
              new NamespaceKey(Samples.TENANT, Samples.ORDERS),
              11,
              4,
              NamespaceRule.of(SequenceRule.DEFAULT),
              new NamespaceRecord.PastUse(true, 0, false, List.of(), "Orders", false)));
  static final RegisterSamples.Extended<NamespaceRecord> CREATED_LATE =
      new RegisterSamples.Extended<>(
          "created-late",
          TableEncoding.NAMESPACES,
          NamespaceRecord.of(
              new NamespaceKey(Samples.TENANT, Samples.ORDERS),
              11,
              4,
              NamespaceRule.of(SequenceRule.DEFAULT),
              new NamespaceRecord.PastUse(true, 0, false, List.of(), "", true)));

  private LimitSamples() {}
}
