package io.tidemark.node.access.quota;

import io.tidemark.access.AccessKeyId;
import io.tidemark.clock.Ticker;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.ApiKeyRecord.Rate;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.quota.DailyQuota.Shares;
import io.tidemark.node.service.request.IdQuota;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Holds the quotas of keys and tenants on this node. Callers under the same limit share one quota,
 * which keeps its balance when other properties of the key or tenant change. A key's quota also
 * keeps it under a new rate, because a key can change its own. Thread-safe.
 */
public final class Quotas {

  private final Map<AccessKeyId, RateQuota> ofKeys = new ConcurrentHashMap<>();
  private final Map<TenantId, RateQuota> ofTenants = new ConcurrentHashMap<>();
  private final Map<TenantId, DailyQuota> ofDays = new ConcurrentHashMap<>();
  private final Function<TenantId, Shares> shares;
  private final LongSupplier replicatedMillis;
  private final Ticker ticker;

  /**
   * Creates an empty set of quotas.
   *
   * @param shares reserves shares of a tenant's daily quota
   * @param replicatedMillis replicated time in Unix milliseconds
   */
  public Quotas(Function<TenantId, Shares> shares, LongSupplier replicatedMillis, Ticker ticker) {
    this.shares = shares;
    this.replicatedMillis = replicatedMillis;
    this.ticker = ticker;
  }

  /** Returns the key's quota combined with its tenant's. */
  public IdQuota of(ApiKeyRecord key, TenantRecord tenant) {
    return CombinedQuota.of(ofKey(key), of(tenant));
  }

  /** Returns the quota that all callers of a tenant share. */
  public IdQuota of(TenantRecord tenant) {
    TenantLimits limits = tenant.limits();
    IdQuota rate =
        limits.idsPerSecond() == 0
            ? IdQuota.UNLIMITED
            : ofTenants.compute(
                tenant.name(),
                (name, old) ->
                    old != null && old.perSecond() == limits.idsPerSecond()
                        ? old
                        : new RateQuota("tenant " + name, limits.idsPerSecond(), ticker));
    if (tenant.suspended()) {
      return CombinedQuota.of(new SuspendedQuota(tenant.name()), rate);
    }
    IdQuota day =
        limits.idsPerDay() == 0
            ? IdQuota.UNLIMITED
            : ofDays.compute(
                tenant.name(),
                (name, old) ->
                    old != null && old.isOf(tenant)
                        ? old
                        : new DailyQuota(tenant, replicatedMillis, shares.apply(name)));
    return CombinedQuota.of(rate, day);
  }

  /** Asks the lowest rate first, so that a key over its own limit doesn't disturb its siblings. */
  private IdQuota ofKey(ApiKeyRecord key) {
    IdQuota all = IdQuota.UNLIMITED;
    for (Rate rate : key.rates()) {
      RateQuota quota =
          ofKeys.compute(
              rate.key(), (_, old) -> old == null ? quotaOf(rate) : old.at(rate.idsPerSecond()));
      all = CombinedQuota.of(quota, all);
    }
    return all;
  }

  private RateQuota quotaOf(Rate rate) {
    String owner = "key %s, with the keys that it has created,".formatted(rate.key());
    return new RateQuota(owner, rate.idsPerSecond(), ticker);
  }
}
