package io.tidemark.node.tenant;

import java.util.Set;

/** The state of a tenant. */
public enum TenantState {
  /** It is served. */
  ACTIVE,
  /** It gets nothing new. */
  SUSPENDED,
  /** It can't be reached, but can be undeleted. */
  DELETED,
  /** It is deleted, and its rows are being erased. */
  PURGING,
  /** Its rows are erased, and its name is never used again. */
  PURGED;

  /** The states of the tenants that are not deleted. */
  public static final Set<TenantState> LIVE = Set.of(ACTIVE, SUSPENDED);
}
