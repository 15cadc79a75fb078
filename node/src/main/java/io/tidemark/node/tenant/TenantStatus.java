package io.tidemark.node.tenant;

import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.tenant.FormerTenant;
import io.tidemark.core.tenant.PurgeRules;
import io.tidemark.core.value.TenantId;
import org.jspecify.annotations.Nullable;

/**
 * A tenant in any state.
 *
 * @param record for a deleted tenant, its last one
 * @param deletedMillis replicated time; 0 if it is not deleted, or the time is not known
 * @param purgedRows how many rows its purge has deleted
 */
public record TenantStatus(
    TenantRecord record, TenantState state, long deletedMillis, long purgedRows) {

  public static TenantStatus of(TenantRecord live) {
    return new TenantStatus(
        live, live.suspended() ? TenantState.SUSPENDED : TenantState.ACTIVE, 0, 0);
  }

  static TenantStatus of(DeletedTenant deleted, boolean purging) {
    TenantState atRest = deleted.permanent() ? TenantState.PURGED : TenantState.DELETED;
    return new TenantStatus(
        deleted.last(),
        purging ? TenantState.PURGING : atRest,
        deleted.deletedMillis(),
        deleted.purgedRows());
  }

  /** Returns the tenant of this name, or null if there is no trace of one. */
  static @Nullable TenantStatus find(View view, TenantId name) {
    TenantRecord live = TenantRecord.of(view, name);
    if (live != null) {
      return of(live);
    }
    DeletedTenant deleted = FormerTenant.find(view, name);
    return deleted == null ? null : of(deleted, view.table(PurgeRules.QUEUE).get(name) != null);
  }

  public TenantId name() {
    return record.name();
  }
}
