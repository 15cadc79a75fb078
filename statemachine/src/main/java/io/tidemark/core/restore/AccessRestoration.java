package io.tidemark.core.restore;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.ApiKeyRecord.Lifetime;
import io.tidemark.core.access.ApiKeyRecord.Secrets;
import io.tidemark.core.access.ApiKeyRecord.Terms;
import io.tidemark.core.access.KeyOfTenant;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.access.SigningKeyRecord;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Restores access settings. All keys are deleted, because a key that was revoked after the backup
 * would otherwise be valid again. The access mode, tenants and their limits are kept.
 */
final class AccessRestoration {

  private AccessRestoration() {}

  /** Returns why the backup can't be restored with the given root key (or without one), or null. */
  static @Nullable String refusal(View backup, @Nullable RootKey root) {
    return root == null && AccessRecord.of(backup).mode() != AccessMode.OFF
        ? "the backup is of a cluster with access control, whose keys a restore deletes; give"
            + " the new cluster a root key"
        : null;
  }

  /** Deletes all keys and stores the new root key. */
  static void applyTo(Tables tables, @Nullable RootKey root, long nowMillis) {
    AccessRecord access = tables.table(AccessRecord.TABLE).get(OneRow.KEY);
    if (access == null && root == null) {
      return;
    }
    deleteAll(tables, ApiKeyRecord.TABLE);
    deleteAll(tables, KeyOfTenant.TABLE);
    deleteAll(tables, SigningKeyRecord.TABLE);
    deleteAll(tables, TokenIssuerRecord.TABLE);
    for (TenantRecord tenant : tenants(tables)) {
      tables.table(TenantRecord.TABLE).put(tenant.name(), tenant.withKeys(0));
    }
    AccessRecord before = access == null ? AccessRecord.OPEN : access;
    List<AccessKeyId> roots = new ArrayList<>();
    if (root != null) {
      roots.add(root.id());
      store(tables, root, nowMillis);
    }
    tables
        .table(AccessRecord.TABLE)
        .put(OneRow.KEY, new AccessRecord(before.mode(), before.generation() + 1, roots));
  }

  private static void store(Tables tables, RootKey root, long now) {
    tables
        .table(ApiKeyRecord.TABLE)
        .put(
            root.id(),
            new ApiKeyRecord(
                root.id(),
                TenantId.DEFAULT,
                Terms.ROOT,
                new Secrets(root.secret(), null, 0),
                new Lifetime(now, "", 0),
                0,
                ProposalId.NONE));
    TenantRecord tenant = TenantRecord.of(tables, TenantId.DEFAULT);
    if (tenant == null) {
      throw new BrokenInvariantException("tenant default is missing");
    }
    tables.table(TenantRecord.TABLE).put(TenantId.DEFAULT, tenant.withKeys(1));
  }

  /** Collects the keys first, because a table can't be changed during a scan. */
  private static <K extends Comparable<? super K>, V> void deleteAll(
      Tables tables, TableId<K, V> id) {
    List<K> keys = new ArrayList<>();
    tables.table(id).scanAll((key, row) -> keys.add(key));
    keys.forEach(tables.table(id)::delete);
  }

  private static List<TenantRecord> tenants(Tables tables) {
    List<TenantRecord> tenants = new ArrayList<>();
    tables.table(TenantRecord.TABLE).scanAll((name, tenant) -> tenants.add(tenant));
    return tenants;
  }
}
