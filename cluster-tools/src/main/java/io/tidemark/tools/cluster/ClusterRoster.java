package io.tidemark.tools.cluster;

import static java.util.Objects.requireNonNullElse;

import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.Member;
import io.tidemark.tools.certs.PeerTlsOverview;
import java.util.List;
import java.util.Optional;

/**
 * The cluster membership, read from a {@code GET /v1/cluster} response.
 *
 * @param pending a line describing the node being added; empty if there is none
 * @param peerTls the peer TLS mode that a joining node needs; empty if it needs none
 */
record ClusterRoster(
    String clusterId,
    String leader,
    long configurationIndex,
    List<Entry> members,
    String pending,
    String peerTls) {

  /** The maximum lag at which a member is considered caught up. */
  private static final long LAG_ENTRIES_MAX = 1_000;

  ClusterRoster {
    members = List.copyOf(members);
  }

  /**
   * One member.
   *
   * @param isUp whether it responds and runs Raft
   * @param isReady whether it serves requests
   * @param notReadyReason the reason it reports for not serving; empty if it reports none
   * @param lag entries that it has yet to apply; -1 if unknown
   * @param incarnation the incarnation of its process; -1 if unknown
   * @param archiveFault why it can't write the archive; empty if it reports no reason
   */
  record Entry(
      String name,
      String role,
      boolean isUp,
      boolean isReady,
      String notReadyReason,
      String raftAddress,
      String httpAddress,
      long lag,
      long incarnation,
      String archiveFault,
      boolean archiveUntested) {

    /** Returns what the member has yet to do after a start, or an empty string. */
    String unhealthyReason(boolean mustServe) {
      if (!isUp) {
        return "is down";
      }
      if (mustServe && !isReady) {
        return notReadyReason.isEmpty()
            ? "does not serve yet"
            : "does not serve: " + notReadyReason;
      }
      if (archiveUntested) {
        return "has not tested the archive yet";
      }
      return lag >= 0 && lag <= LAG_ENTRIES_MAX ? "" : "has not caught up with the log";
    }

    private static Entry of(Member member) {
      return new Entry(
          member.name(),
          member.role(),
          "up".equals(member.state()) && member.raftRole() != null,
          Boolean.TRUE.equals(member.ready()),
          requireNonNullElse(member.trouble(), ""),
          member.raftAddress(),
          requireNonNullElse(member.httpAddress(), ""),
          requireNonNullElse(member.lag(), -1L),
          requireNonNullElse(member.incarnation(), -1L),
          requireNonNullElse(member.archiveFault(), ""),
          Boolean.TRUE.equals(member.archiveUntested()));
    }

    boolean lacksArchive() {
      return !archiveFault.isEmpty();
    }

    boolean isVoter() {
      return "voter".equals(role);
    }
  }

  static ClusterRoster of(Cluster cluster) {
    return new ClusterRoster(
        requireNonNullElse(cluster.clusterId(), ""),
        requireNonNullElse(cluster.leader(), ""),
        requireNonNullElse(cluster.configurationIndex(), -1L),
        cluster.members().stream().map(Entry::of).toList(),
        ClusterTable.pending(cluster.pending()),
        new PeerTlsOverview(cluster).modeInUse());
  }

  Optional<Entry> member(String name) {
    return members.stream().filter(member -> member.name().equals(name)).findFirst();
  }

  List<String> names() {
    return members.stream().map(Entry::name).toList();
  }
}
