package io.tidemark.http.api.cluster;

import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.node.operate.LimitService;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The limits of the cluster, and their use.
 *
 * @param documents refs that have a number
 * @param transactions stored transactions, open or ended
 * @param idempotencyRecords stored results of requests with an idempotency key
 * @param tenants tenants that are not deleted; older versions omit it
 * @param tables every other table that has a limit, by name; older versions omit it
 * @param secondSpellings whether a second spelling of a new Redis key is another counter, rather
 *     than refused
 */
public record LimitsReport(
    LimitUse documents,
    LimitUse transactions,
    LimitUse idempotencyRecords,
    @Nullable LimitUse tenants,
    @Nullable Map<String, LimitUse> tables,
    boolean secondSpellings) {

  /** Converts the node's result. */
  public static LimitsReport of(LimitService.Status status) {
    HistoryLimits limits = status.limits();
    Map<String, LimitUse> tables = new TreeMap<>();
    status.tables().forEach(use -> tables.put(use.name(), new LimitUse(use.used(), use.limit())));
    LimitUse tenants = tables.remove(TenantRecord.TABLE.name());
    return new LimitsReport(
        new LimitUse(status.documents(), limits.documents()),
        new LimitUse(status.transactions(), limits.transactions()),
        new LimitUse(status.idempotencyRecords(), limits.idempotencyRecords()),
        tenants,
        tables,
        status.secondSpellings());
  }

  /** Returns all reported limits by name. */
  public Map<String, LimitUse> byName() {
    Map<String, LimitUse> all = new LinkedHashMap<>();
    all.put("documents", documents);
    all.put("transactions", transactions);
    all.put("idempotency_records", idempotencyRecords);
    if (tenants != null) {
      all.put("tenants", tenants);
    }
    if (tables != null) {
      all.putAll(tables);
    }
    return all;
  }
}
