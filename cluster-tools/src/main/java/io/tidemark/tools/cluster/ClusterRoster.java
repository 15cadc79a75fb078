package io.tidemark.tools.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.tools.certs.PeerTlsOverview;
import java.util.ArrayList;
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
   * @param trouble the reason it reports for not serving; empty if it reports none
   * @param lag entries that it has yet to apply; -1 if unknown
   * @param incarnation the incarnation of its process; -1 if unknown
   */
  record Entry(
      String name,
      String role,
      boolean isUp,
      boolean isReady,
      String trouble,
      String raftAddress,
      String httpAddress,
      long lag,
      long incarnation) {

    /** Returns why the member is not yet serving and caught up, or an empty string if it is. */
    String unhealthyReason() {
      if (!isUp) {
        return "is down";
      }
      if (!isReady) {
        return trouble.isEmpty() ? "does not serve yet" : "does not serve: " + trouble;
      }
      return lag >= 0 && lag <= LAG_ENTRIES_MAX ? "" : "has not caught up with the log";
    }

    boolean isVoter() {
      return role.equals("voter");
    }
  }

  static ClusterRoster of(String text) {
    JsonNode cluster;
    try {
      cluster = new JsonMapper().readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("the node's response is not JSON", e);
    }
    List<Entry> members = new ArrayList<>();
    for (JsonNode member : cluster.path("members")) {
      members.add(
          new Entry(
              member.path("name").asText(""),
              member.path("role").asText(""),
              member.path("state").asText("").equals("up") && member.path("raft_role").isTextual(),
              member.path("ready").asBoolean(false),
              member.path("trouble").isTextual() ? member.path("trouble").asText() : "",
              member.path("raft_address").asText(""),
              member.path("http_address").asText(""),
              member.path("lag").asLong(-1),
              member.path("incarnation").asLong(-1)));
    }
    return new ClusterRoster(
        cluster.path("cluster_id").asText(""),
        cluster.path("leader").asText(""),
        cluster.path("configuration_index").asLong(-1),
        members,
        ClusterTable.pending(cluster.path("pending")),
        new PeerTlsOverview(cluster).modeInUse());
  }

  Optional<Entry> member(String name) {
    return members.stream().filter(member -> member.name().equals(name)).findFirst();
  }

  List<String> names() {
    return members.stream().map(Entry::name).toList();
  }
}
