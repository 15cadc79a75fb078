package io.tidemark.core.tenant;

import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Cleans up the compensations of a deleted tenant, so that a new tenant of that name inherits none.
 */
final class CompensationsOfTenant {

  /** The most that one command deletes. Any others are deleted with their transactions. */
  static final int REMOVED_MAX = 10_000;

  private CompensationsOfTenant() {}

  /** Returns a compensation that may still be called, or null. */
  static @Nullable CompensationKey unfinished(View view, TenantId tenant) {
    @Nullable CompensationKey[] found = new @Nullable CompensationKey[1];
    scan(
        view,
        tenant,
        (key, compensation) -> {
          found[0] = compensation.state().isOver() ? null : key;
          return found[0] == null;
        });
    return found[0];
  }

  static boolean isEmpty(View view, TenantId tenant) {
    boolean[] empty = {true};
    scan(view, tenant, (key, compensation) -> empty[0] = false);
    return empty[0];
  }

  /** Deletes all compensations, unless there are too many for one command. All must be finished. */
  static void remove(Transition transition, TenantId tenant) {
    List<CompensationKey> own = new ArrayList<>();
    scan(
        transition.view(),
        tenant,
        (key, compensation) -> own.add(key) && own.size() <= REMOVED_MAX);
    if (own.size() <= REMOVED_MAX) {
      own.forEach(key -> transition.delete(CompensationRecord.TABLE, key));
    }
  }

  private static void scan(
      View view,
      TenantId tenant,
      BiPredicate<? super CompensationKey, ? super CompensationRecord> visitor) {
    view.table(CompensationRecord.TABLE)
        .scanGroup(CompensationKey.first(tenant), key -> key.tenant().equals(tenant), visitor);
  }
}
