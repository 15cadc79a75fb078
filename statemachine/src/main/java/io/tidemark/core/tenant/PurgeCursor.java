package io.tidemark.core.tenant;

import io.tidemark.core.state.View;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the commands of the unfinished purges, one after the other. It continues where its last
 * command ended, because a scan from the start would have to step over all the deleted rows. Not
 * thread-safe.
 */
public final class PurgeCursor {

  /** Bounds the read of a table in which few rows are the tenant's. */
  private static final int SCANNED_MAX = 10_000;

  private @Nullable Scan<?, ?> scan;

  /** Returns the next command, or empty if no purge is unfinished. */
  public Optional<TenantCommand.PurgeRows> next(View view) {
    List<Map.Entry<TenantId, String>> first = new ArrayList<>(1);
    view.table(PurgeRules.QUEUE).scanAll((tenant, table) -> !first.add(Map.entry(tenant, table)));
    if (first.isEmpty()) {
      return Optional.empty();
    }
    TenantId tenant = first.getFirst().getKey();
    TenantTable<?, ?> table = PurgeRules.tableNamed(first.getFirst().getValue());
    // The order changes with the encryption key.
    String order = view.table(table.id()).scanOrder();
    if (scan == null || !scan.continues(tenant, table, order)) {
      scan = new Scan<>(tenant, table, order);
    }
    return Optional.of(scan.next(view));
  }

  /** Moves past the last command. Call it only once that command has been committed. */
  public void advance() {
    Objects.requireNonNull(scan).advance();
  }

  private static final class Scan<K extends Comparable<? super K>, V> {
    private final TenantId tenant;
    private final TenantTable<K, V> table;
    private final String order;
    private @Nullable K from;

    /** The first key that the last command doesn't cover; null if it covers all. */
    private @Nullable K stoppedAt;

    Scan(TenantId tenant, TenantTable<K, V> table, String order) {
      this.tenant = tenant;
      this.table = table;
      this.order = order;
    }

    boolean continues(TenantId nextTenant, TenantTable<?, ?> nextTable, String nextOrder) {
      return tenant.equals(nextTenant) && table.equals(nextTable) && order.equals(nextOrder);
    }

    TenantCommand.PurgeRows next(View view) {
      List<K> keys = new ArrayList<>();
      int[] scanned = new int[1];
      stoppedAt = null;
      table.scan(
          view,
          tenant,
          from,
          (key, row) -> {
            if (keys.size() == TenantCommand.PurgeRows.KEYS_MAX || ++scanned[0] > SCANNED_MAX) {
              stoppedAt = key;
              return false;
            }
            return !table.isOf(tenant, key, row) || keys.add(key);
          });
      return new TenantCommand.PurgeRows(
          tenant, new TenantCommand.Keys<>(table.id(), keys), stoppedAt == null);
    }

    void advance() {
      if (stoppedAt != null) {
        from = stoppedAt;
      }
    }
  }
}
