package io.tidemark.snapshot;

import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.state.ClusterRecord;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a verified snapshot file.
 *
 * @param cluster the cluster record
 * @param access the access control settings; null if they were never set
 * @param ofEncryptedCluster whether the state is that of a cluster with encryption at rest
 */
public record SnapshotContent(
    SnapshotSummary summary,
    ClusterRecord cluster,
    @Nullable AccessRecord access,
    boolean ofEncryptedCluster) {}
