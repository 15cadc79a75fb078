package io.tidemark.findings;

import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.node.recovery.archive.HistoryStatus;

/** Describes a leader that may repeat IDs, and voters that point to a copy of the archive. */
final class RollbackFindings {
  private RollbackFindings() {}

  static void add(FindingList found, HistoryStatus status) {
    HistoryStatus.Doubt doubt = status.doubt();
    if (doubt != null) {
      found.add(
          Severity.CRITICAL,
          Condition.ROLLBACK,
          null,
          "The cluster's state may be outdated: " + doubt.cause(),
          new Remedy(doubt.advice(), doubt.command()));
    }
    for (String voter : status.strayVoters()) {
      found.add(
          Severity.WARNING,
          Condition.ARCHIVE_UNWRITABLE,
          voter,
          "%s can't write the archive, because its location is not known to be the same storage"
              .formatted(voter),
          "Restart it with the location at which the archive was enabled. To move the archive,"
              + " disable it first");
    }
  }
}
