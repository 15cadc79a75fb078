package io.tidemark.core.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.TenantId;

/** The result of a successful {@link AccessCommand}. */
public sealed interface AccessOutcome extends Outcome
    permits AccessOutcome.AccessSet,
        AccessOutcome.QuotaTaken,
        AccessOutcome.ApiKeyRevoked,
        AccessOutcome.ApiKeyStored,
        AccessOutcome.ApiKeyUpdated,
        AccessOutcome.ApiKeyUseNoted,
        AccessOutcome.TenantDeleted,
        AccessOutcome.TenantStored,
        TokenOutcome {

  /** Returns whether this outcome may change authorization decisions. */
  default boolean affectsAuthorization() {
    return true;
  }

  /** The key was created, or got a new secret. */
  record ApiKeyStored(ApiKeyRecord key) implements AccessOutcome {}

  /**
   * The key has the requested terms.
   *
   * @param followers how many of its descendants have got a new rate with it
   */
  record ApiKeyUpdated(ApiKeyRecord key, long followers) implements AccessOutcome {}

  /** The key was revoked. */
  record ApiKeyRevoked(AccessKeyId id) implements AccessOutcome {}

  /** The current access settings. */
  record AccessSet(AccessRecord access) implements AccessOutcome {}

  /** The use of the keys was recorded. */
  record ApiKeyUseNoted() implements AccessOutcome {

    @Override
    public boolean affectsAuthorization() {
      return false;
    }
  }

  /**
   * The proposer may issue {@code count} IDs for the tenant on that day.
   *
   * @param day the UTC day, counted from 1970-01-01
   */
  record QuotaTaken(long day, long count) implements AccessOutcome {

    @Override
    public boolean affectsAuthorization() {
      return false;
    }
  }

  /**
   * The tenant was stored.
   *
   * @param created whether it is new
   */
  record TenantStored(TenantRecord tenant, boolean created) implements AccessOutcome {}

  /** The tenant was deleted. */
  record TenantDeleted(TenantId tenant) implements AccessOutcome {}
}
