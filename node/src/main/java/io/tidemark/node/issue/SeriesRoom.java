package io.tidemark.node.issue;

import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.DiskGuard;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Refuses new unprinted series while the disk or their tenant's share is full. Thread-safe. */
public record SeriesRoom(DiskGuard disk, TenantShares shares) {

  /** Throws the {@link #refusal}, if there is one. */
  public void require(NamespaceRecord namespace, List<String> series) {
    Problem full = refusal(namespace, series);
    if (full != null) {
      throw new ProblemException(full);
    }
  }

  /** Returns whether {@link #refusal} has to look up each series, which can wait for the disk. */
  boolean isFull(TenantId tenant) {
    return disk.refusal() != null || shares.isUsedUp(TenantShares.SERIES, tenant);
  }

  /** Returns why there is no room for the series, or null if there is or this node has them all. */
  public @Nullable Problem refusal(NamespaceRecord namespace, List<String> series) {
    Problem diskFull = disk.refusal();
    if (!isFull(namespace.tenant())
        || series.stream()
            .allMatch(name ->
                shares.exists(
                    TenantShares.SERIES,
                    SeriesKey.of(namespace.tenant(), namespace.number(), name)))) {
      return null;
    }
    return diskFull != null
        ? diskFull
        : Problem.refused(
            Problem.Code.LIMIT_REACHED,
            "tenant %s has used up its share of the cluster's unprinted series, which follows the limit of documents; existing series keep working, and %s"
                .formatted(namespace.tenant(), shares.advice()));
  }
}
