package io.tidemark.snapshot;

import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.archive.ArchiveRecord.RestoreMark;
import io.tidemark.core.state.ClusterRecord;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a verified snapshot file.
 *
 * @param cluster the cluster record
 * @param access the access control settings; null if they were never set
 * @param ofEncryptedCluster whether the state is that of a cluster with encryption at rest
 * @param archive the archive setting; null if the archive was never enabled
 */
public record SnapshotContent(
    SnapshotSummary summary,
    ClusterRecord cluster,
    @Nullable AccessRecord access,
    boolean ofEncryptedCluster,
    @Nullable ArchiveRecord archive) {

  /** Returns the number of the fence if the file was restored from the archive, or else 0. */
  public long fence() {
    return archive == null || archive.restoreMark() == RestoreMark.NONE
        ? 0
        : archive.chain().fence();
  }

  /** Returns whether the file has everything that its cluster acknowledged. */
  public boolean isExact() {
    return archive != null && archive.restoreMark() == RestoreMark.EXACT;
  }
}
