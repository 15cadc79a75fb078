package io.tidemark.node.access.quota;

import io.tidemark.core.access.AccessRules;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;

/** The quota of a suspended tenant, which allows no IDs. */
record SuspendedQuota(TenantId tenant) implements IdQuota {

  @Override
  public Result<Long> tryTake(int count) {
    return Result.failure(Problem.of(AccessRules.suspendedTenant(tenant)));
  }

  @Override
  public Result<Long> take(int count) {
    return tryTake(count);
  }

  @Override
  public void refund(int count, long day) {}
}
