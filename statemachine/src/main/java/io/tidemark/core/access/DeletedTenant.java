package io.tidemark.core.access;

import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;

/**
 * A deleted tenant. One that was deleted below {@link FeatureLevel#TENANT_STATES}, or while this
 * table was full, has no row until it is purged.
 *
 * @param last its record at the time of the deletion
 * @param deletedMillis replicated time; 0 if it is not known
 * @param permanent whether its purge has begun, which retires the name
 * @param purgedRows how many rows the purge has deleted
 */
public record DeletedTenant(
    TenantRecord last, long deletedMillis, boolean permanent, long purgedRows) {

  /** Where these records are stored. */
  public static final TableId<TenantId, DeletedTenant> TABLE =
      new TableId<>("deleted_tenants", 72, FeatureLevel.TENANT_STATES, 1_000_000);

  /** Returns whether the cluster has any. */
  public static boolean exists(View view) {
    return view.table(TABLE).rows() > 0;
  }

  /** Returns whether the tenant's purge has begun, so that any of its rows may be missing. */
  public static boolean isPermanent(View view, TenantId name) {
    DeletedTenant deleted = view.table(TABLE).get(name);
    return deleted != null && deleted.permanent;
  }

  /** Returns the record after a purge has deleted some more rows. */
  public DeletedTenant purged(long rows) {
    return new DeletedTenant(last, deletedMillis, true, purgedRows + rows);
  }
}
