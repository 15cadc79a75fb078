package io.tidemark.core.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the API keys by tenant. Every row has a key, so the index is complete if both tables have
 * the same size. After an upgrade or a restore, the next new key completes it.
 */
public record KeyOfTenant(TenantId tenant, AccessKeyId id) implements Comparable<KeyOfTenant> {

  /** Where the index is stored. */
  public static final TableId<KeyOfTenant, OneRow> TABLE =
      new TableId<>("keys_by_tenant", 76, FeatureLevel.MANY_TENANTS, ApiKeyRecord.TABLE.rowsMax());

  /** The most keys that one command indexes. A cluster that upgrades with more keeps scanning. */
  private static final int BACKFILL_MAX = 100_000;

  private static final AccessKeyId LOWEST = new AccessKeyId("0".repeat(AccessKeyId.LENGTH));
  private static final Comparator<KeyOfTenant> ORDER =
      Comparator.comparing(KeyOfTenant::tenant).thenComparing(KeyOfTenant::id);

  /** Returns a page of the tenant's keys, ordered by id. */
  public static List<ApiKeyRecord> list(
      View view, TenantId tenant, @Nullable AccessKeyId after, int limit) {
    ReadableTable<AccessKeyId, ApiKeyRecord> keys = view.table(ApiKeyRecord.TABLE);
    AccessKeyId first = after == null ? LOWEST : after;
    List<ApiKeyRecord> page = new ArrayList<>();
    Predicate<ApiKeyRecord> collect =
        key -> {
          if (key.tenant().equals(tenant) && !key.id().equals(after)) {
            page.add(key);
          }
          return page.size() < limit;
        };
    if (isComplete(view)) {
      view.table(TABLE)
          .scanGroup(
              new KeyOfTenant(tenant, first),
              row -> row.tenant().equals(tenant),
              (row, _) -> collect.test(Objects.requireNonNull(keys.get(row.id()))));
    } else {
      keys.scan(first, (_, key) -> collect.test(key));
    }
    return page;
  }

  /** Indexes a key that was just stored. */
  static void add(Transition transition, ApiKeyRecord key) {
    if (transition.featureLevel() < FeatureLevel.MANY_TENANTS) {
      return;
    }
    transition.put(TABLE, of(key), OneRow.KEY);
    View view = transition.view();
    if (!isComplete(view) && view.table(ApiKeyRecord.TABLE).rows() <= BACKFILL_MAX) {
      List<KeyOfTenant> all = new ArrayList<>();
      view.table(ApiKeyRecord.TABLE).scanAll((_, stored) -> all.add(of(stored)));
      all.forEach(row -> transition.put(TABLE, row, OneRow.KEY));
    }
  }

  static void remove(Transition transition, ApiKeyRecord key) {
    if (transition.view().table(TABLE).get(of(key)) != null) {
      transition.delete(TABLE, of(key));
    }
  }

  private static boolean isComplete(View view) {
    return view.table(TABLE).rows() == view.table(ApiKeyRecord.TABLE).rows();
  }

  private static KeyOfTenant of(ApiKeyRecord key) {
    return new KeyOfTenant(key.tenant(), key.id());
  }

  @Override
  public int compareTo(KeyOfTenant other) {
    return ORDER.compare(this, other);
  }
}
