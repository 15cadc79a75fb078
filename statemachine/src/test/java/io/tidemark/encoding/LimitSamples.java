package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.limit.LimitOutcome;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.value.TenantId;

/** One sample of each type that concerns limits. No two fields have the same value. */
final class LimitSamples {

  static final HistoryLimits LIMITS = new HistoryLimits(5_000_000_001L, 6_000_000_002L, 70_003);
  static final Command COMMAND = new LimitCommand.SetLimits(5_000_000_001L, 0, 70_003);
  static final Outcome OUTCOME = new LimitOutcome.LimitsSet(LIMITS);
  static final CompensationKey SWEEP_CURSOR =
      new CompensationKey(new TenantId("acme"), "0123456789abcdef01234567", 17);

  private LimitSamples() {}
}
