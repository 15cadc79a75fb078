package io.tidemark.core.tenant;

import io.tidemark.core.command.Command;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.List;

/** Commands that change the state of a tenant. */
public sealed interface TenantCommand extends Command {

  TenantId tenant();

  @Override
  default int featureLevel() {
    return FeatureLevel.TENANT_STATES;
  }

  /** Suspends or resumes a tenant. */
  record SetSuspended(TenantId tenant, boolean suspended) implements TenantCommand {}

  /** Makes a deleted tenant active again, without credentials or destinations. */
  record Undelete(TenantId tenant) implements TenantCommand {}

  /** Retires the name of a deleted tenant, and queues the deletion of its rows. */
  record BeginPurge(TenantId tenant) implements TenantCommand {}

  /**
   * Deletes rows of a tenant that is being purged.
   *
   * @param last whether the tenant has no other rows in that table
   */
  record PurgeRows(TenantId tenant, Keys<?> keys, boolean last) implements TenantCommand {
    public static final int KEYS_MAX = 500;
  }

  /** Some keys of one table. */
  record Keys<K extends Comparable<? super K>>(TableId<K, ?> table, List<K> list) {
    public Keys {
      list = List.copyOf(list);
    }
  }
}
