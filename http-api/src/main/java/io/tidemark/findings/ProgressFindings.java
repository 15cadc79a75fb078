package io.tidemark.findings;

import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import java.util.List;

/** Finds the members that respond, but whose disk or network only half works. */
final class ProgressFindings {

  private static final long SNAPSHOT_STALLED_MILLIS = 15_000;

  private ProgressFindings() {}

  static void add(FindingList found, List<MemberStatus> members) {
    List<MemberStatus> up =
        members.stream().filter(member -> member.state() == MemberStatus.State.UP).toList();
    checkProgress(found, up);
    NetworkFindings.add(found, members);
  }

  private static void checkProgress(FindingList found, List<MemberStatus> members) {
    // A former leader whose disk hangs may still believe that it leads.
    long term = members.stream().mapToLong(member -> member.raft().term()).max().orElse(-1);
    for (MemberStatus member : members) {
      String name = member.name().value();
      MemberHealth health = member.raft().health();
      boolean leads = "leader".equals(member.raft().role()) && member.raft().term() == term;
      if (health.stalled() && leads) {
        found.add(
            Severity.CRITICAL,
            "progress",
            name,
            "Requests that need a quorum fail, because the leader %s is stalled: %s"
                .formatted(name, health.stall()),
            "Repair what it names, and start any voter that is down. Service resumes by itself");
      } else if (health.stalled()) {
        found.add(
            Severity.WARNING,
            Condition.STALLED,
            name,
            name + " is stalled",
            "It catches up by itself once its disk and network work");
      } else if (health.slow()) {
        found.add(
            Severity.WARNING,
            Condition.SLOW,
            name,
            "%s is slow: %s".formatted(name, health.slowness()),
            "Check its disk and its CPU load");
      }
      if (!health.stalled() && health.snapshotStalledMillis() >= SNAPSHOT_STALLED_MILLIS) {
        found.add(
            Severity.WARNING,
            Condition.SNAPSHOT_STALLED,
            name,
            "%s has made no progress in writing a snapshot for %d s"
                .formatted(name, health.snapshotStalledMillis() / 1_000),
            "Check its disk. Its log and its live store grow until the snapshot is written");
      }
      if (members.stream().anyMatch(other -> other.raft().health().lateVoters().contains(name))) {
        found.add(
            Severity.WARNING,
            "progress",
            name,
            name + " has delayed an election, because its vote came late",
            "Check its disk, because a voter fsyncs its vote. Elections wait longer for it");
      }
    }
    found.otherwiseOk("progress", "No member that responds is stalled or slow");
  }
}
