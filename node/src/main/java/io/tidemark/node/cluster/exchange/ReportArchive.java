package io.tidemark.node.cluster.exchange;

import io.tidemark.node.recovery.archive.ArchiveStatus;
import io.tidemark.node.recovery.archive.HistoryStatus;
import org.jspecify.annotations.Nullable;

/** Requests the archive's status from the leader. */
public final class ReportArchive {
  private ReportArchive() {}

  /** Names the sender's cluster. */
  public record Request(String clusterId) {}

  /** The receiver's status. */
  public record Response(ArchiveStatus status, @Nullable HistoryStatus history) {}
}
