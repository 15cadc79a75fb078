package io.tidemark.core.access;

import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import org.jspecify.annotations.Nullable;

/**
 * Who owns namespaces and keys. {@link TenantId#DEFAULT} exists without a row, too.
 *
 * @param keys how many keys the tenant has
 * @param createdMillis by replicated time; 0 for the tenant that exists from the start
 * @param day of UTC, counted from 1970-01-01, on which nodes took something last
 * @param taken how many IDs they took that day
 */
public record TenantRecord(
    TenantId name, TenantLimits limits, long keys, long createdMillis, long day, long taken) {

  /** Where these records are stored. */
  public static final TableId<TenantId, TenantRecord> TABLE =
      new TableId<>("tenants", 9, FeatureLevel.ACCESS, 10_000);

  /** The tenant that exists from the start, as long as nothing was changed about it. */
  public static final TenantRecord BEGINNING =
      new TenantRecord(TenantId.DEFAULT, TenantLimits.NONE, 0, 0, 0, 0);

  /** The tenant; null if there is none of that name. */
  public static @Nullable TenantRecord of(View view, TenantId name) {
    TenantRecord stored = view.table(TABLE).get(name);
    return stored == null && name.equals(TenantId.DEFAULT) ? BEGINNING : stored;
  }

  /** Whether there are others than the tenant that exists from the start. */
  public static boolean areSeveral(View view) {
    boolean[] found = new boolean[1];
    view.table(TABLE)
        .scanAll(
            (name, tenant) -> {
              found[0] = !name.equals(TenantId.DEFAULT);
              return !found[0];
            });
    return found[0];
  }

  public TenantRecord limited(TenantLimits changed) {
    return new TenantRecord(name, changed, keys, createdMillis, day, taken);
  }

  public TenantRecord withKeys(long count) {
    return new TenantRecord(name, limits, count, createdMillis, day, taken);
  }

  public TenantRecord withTaken(long on, long count) {
    return new TenantRecord(name, limits, keys, createdMillis, on, count);
  }
}
