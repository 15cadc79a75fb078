package io.tidemark.node.tenant;

import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Selects tenants, in the order of their names.
 *
 * @param search text that the name must contain, ignoring case
 * @param after the last name of the previous page; null for the first page
 */
public record TenantQuery(
    Set<TenantState> states, String search, @Nullable TenantId after, int limit) {

  private static final TenantId LOWEST = new TenantId("0");

  public TenantQuery {
    search = search.strip().toLowerCase(Locale.ROOT);
  }

  List<TenantStatus> run(View view) {
    TreeMap<TenantId, TenantStatus> found = new TreeMap<>();
    TenantId from = after == null ? LOWEST : after;
    offer(view, TenantId.DEFAULT, found);
    if (!Collections.disjoint(states, TenantState.LIVE)) {
      view.table(TenantRecord.TABLE).scanKeys(from, name -> offer(view, name, found));
    }
    if (!TenantState.LIVE.containsAll(states)) {
      view.table(DeletedTenant.TABLE).scanKeys(from, name -> offer(view, name, found));
    }
    if (states.contains(TenantState.DELETED)) {
      // A tenant that an earlier version deleted shows only in the tombstones of its namespaces.
      view.table(NamespaceRecord.TABLE)
          .scanKeys(NamespaceKey.first(from), key -> offer(view, key.tenant(), found));
    }
    return List.copyOf(found.values());
  }

  /** Adds the tenant if it belongs on the page. Returns whether a later name still could. */
  private boolean offer(View view, TenantId name, NavigableMap<TenantId, TenantStatus> found) {
    if ((after == null || name.compareTo(after) > 0)
        && name.value().contains(search)
        && !found.containsKey(name)) {
      TenantStatus tenant = TenantStatus.find(view, name);
      if (tenant != null && states.contains(tenant.state())) {
        found.put(name, tenant);
      }
    }
    if (found.size() > limit) {
      found.pollLastEntry();
    }
    return found.size() < limit || name.compareTo(found.lastKey()) < 0;
  }
}
