package io.tidemark.core.access;

import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import org.jspecify.annotations.Nullable;

/**
 * A tenant, which owns namespaces and keys. {@link TenantId#DEFAULT} exists even without a row. Any
 * other tenant without one is deleted, or has never existed.
 *
 * @param keys how many keys the tenant has
 * @param createdMillis replicated time; 0 for the default tenant
 * @param day the last UTC day on which quota was allocated, counted from 1970-01-01
 * @param taken how many IDs of the quota were allocated on that day
 */
public record TenantRecord(
    TenantId name,
    TenantLimits limits,
    long keys,
    long createdMillis,
    long day,
    long taken,
    boolean suspended,
    Predecessor predecessor) {

  /** Where these records are stored. */
  public static final TableId<TenantId, TenantRecord> TABLE =
      new TableId<>("tenants", 9, FeatureLevel.ACCESS, 125_000, 10_000);

  /** The default tenant before its first change. */
  public static final TenantRecord BEGINNING =
      new TenantRecord(TenantId.DEFAULT, TenantLimits.NONE, 0, 0, 0, 0);

  /**
   * Separates a tenant from the deleted one that had its name.
   *
   * @param nextEvent the number of the first event that can't be the predecessor's
   * @param generation the highest of its namespaces. New ones start above it, so that a node that
   *     lags can't take a former rule for the current one
   */
  public record Predecessor(long nextEvent, long generation) {
    public static final Predecessor NONE = new Predecessor(0, 0);
  }

  /** Creates an active tenant that is the first of its name. */
  public TenantRecord(
      TenantId name, TenantLimits limits, long keys, long createdMillis, long day, long taken) {
    this(name, limits, keys, createdMillis, day, taken, false, Predecessor.NONE);
  }

  /** Returns the tenant, or null if it does not exist. */
  public static @Nullable TenantRecord of(View view, TenantId name) {
    TenantRecord stored = view.table(TABLE).get(name);
    return stored == null && name.equals(TenantId.DEFAULT) ? BEGINNING : stored;
  }

  /** Returns {@link Predecessor#NONE} unless a tenant has reused this name. */
  public static Predecessor predecessorOf(View view, TenantId name) {
    TenantRecord stored = name.equals(TenantId.DEFAULT) ? null : of(view, name);
    return stored == null ? Predecessor.NONE : stored.predecessor;
  }

  /** Returns whether any tenant other than the default one exists. */
  public static boolean areSeveral(View view) {
    boolean[] found = new boolean[1];
    view.table(TABLE)
        .scanAll((name, tenant) -> {
          found[0] = !name.equals(TenantId.DEFAULT);
          return !found[0];
        });
    return found[0];
  }

  public TenantRecord limited(TenantLimits changed) {
    return new TenantRecord(name, changed, keys, createdMillis, day, taken, suspended, predecessor);
  }

  public TenantRecord withKeys(long count) {
    return new TenantRecord(name, limits, count, createdMillis, day, taken, suspended, predecessor);
  }

  public TenantRecord withTaken(long on, long count) {
    return new TenantRecord(name, limits, keys, createdMillis, on, count, suspended, predecessor);
  }

  public TenantRecord withSuspended(boolean changed) {
    return new TenantRecord(name, limits, keys, createdMillis, day, taken, changed, predecessor);
  }
}
