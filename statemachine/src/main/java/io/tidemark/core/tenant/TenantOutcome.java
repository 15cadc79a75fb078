package io.tidemark.core.tenant;

import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.command.Outcome;

/** The result of a successful {@link TenantCommand} that leaves its tenant deleted. */
public sealed interface TenantOutcome extends Outcome {

  /** How far a purge has come. */
  record PurgeProgress(DeletedTenant tenant, boolean finished) implements TenantOutcome {}
}
