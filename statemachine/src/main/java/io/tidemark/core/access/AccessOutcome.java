package io.tidemark.core.access;

import io.tidemark.access.KeyId;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.TenantId;

/** What the replicated state decided about an {@link AccessCommand}, if it did not refuse it. */
public sealed interface AccessOutcome extends Outcome
    permits AccessOutcome.AccessSet,
        AccessOutcome.AllowanceTaken,
        AccessOutcome.KeyRevoked,
        AccessOutcome.KeyStored,
        AccessOutcome.KeyUseNoted,
        AccessOutcome.TenantDeleted,
        AccessOutcome.TenantStored,
        TokenOutcome {

  /** Whether somebody may be judged otherwise than before. */
  default boolean isOfAccess() {
    return true;
  }

  /** The key stands as asked. */
  record KeyStored(KeyRecord key) implements AccessOutcome {}

  /** The key has ended, for ever. */
  record KeyRevoked(KeyId id) implements AccessOutcome {}

  /** Access is as asked. */
  record AccessSet(AccessRecord access) implements AccessOutcome {}

  /** The use of keys was taken note of. */
  record KeyUseNoted() implements AccessOutcome {

    @Override
    public boolean isOfAccess() {
      return false;
    }
  }

  /**
   * The tenant may use so many IDs on the proposer, on that day.
   *
   * @param day of UTC, counted from 1970-01-01
   */
  record AllowanceTaken(long day, long count) implements AccessOutcome {

    @Override
    public boolean isOfAccess() {
      return false;
    }
  }

  /**
   * The tenant stands as asked.
   *
   * @param created whether it did not exist before
   */
  record TenantStored(TenantRecord tenant, boolean created) implements AccessOutcome {}

  /** The tenant is no more. */
  record TenantDeleted(TenantId tenant) implements AccessOutcome {}
}
