package io.tidemark.node.operate.meter;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Result;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Counts the IDs of each tenant but {@code default}. Its callers must be authenticated. */
public final class TenantCountingIssuing implements IdIssuing {

  private final IdIssuing issuing;
  private final MeterRegistry registry;
  private final Map<TenantId, Counter> counters = new ConcurrentHashMap<>();
  private final Counter others;

  public TenantCountingIssuing(IdIssuing issuing, MeterRegistry registry) {
    this.issuing = issuing;
    this.registry = registry;
    this.others = register("_other");
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    Result<IdText> result = issuing.tryIssue(request, text);
    if (result instanceof Result.Success<IdText>) {
      count(request);
    }
    return result;
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    return issuing
        .issue(request, blocking)
        .whenComplete((result, _) -> {
          if (result instanceof Result.Success<IssuedIds>(IssuedIds ids) && !ids.replayed()) {
            count(request);
          }
        });
  }

  private void count(IssueRequest request) {
    TenantId tenant = request.tenant();
    if (tenant.equals(TenantId.DEFAULT)) {
      return;
    }
    Counter counter = counters.get(tenant);
    if (counter == null) {
      counter =
          counters.size() < TenantMeters.SERIES_MAX
              ? counters.computeIfAbsent(tenant, _ -> register(tenant.value()))
              : others;
    }
    counter.increment(request.count());
  }

  private Counter register(String tenant) {
    return Counter.builder("tidemark.tenant.issued")
        .description("IDs that a tenant got from /generate and the Redis port, without replays")
        .tag("tenant", tenant)
        .register(registry);
  }
}
