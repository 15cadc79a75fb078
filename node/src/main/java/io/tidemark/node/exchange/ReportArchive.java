package io.tidemark.node.exchange;

import io.tidemark.node.archive.ArchiveStatus;

/** Requests the archive's status from the leader. */
public final class ReportArchive {
  private ReportArchive() {}

  /** Names the sender's cluster. */
  public record Request(String clusterId) {}

  /** The receiver's status. */
  public record Response(ArchiveStatus status) {}
}
