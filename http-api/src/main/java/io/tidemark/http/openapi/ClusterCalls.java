package io.tidemark.http.openapi;

import io.micronaut.http.HttpStatus;
import io.tidemark.access.AccessMode;
import io.tidemark.node.peer.MemberStatus;
import io.tidemark.node.service.Problem.Code;
import java.util.List;

/** The operations on the cluster and its members. */
final class ClusterCalls {

  private static final Model MEMBER =
      Model.answer(
          "Member",
          Field.text("name", "The member's name"),
          Field.word("role", MemberStatus.Role.class, "Whether the member votes"),
          Field.word("state", MemberStatus.State.class, "Whether the member is reachable"),
          Field.text("raft_address", "The address for traffic between nodes"),
          Field.text("http_address", "The address for HTTP clients").orNull(),
          Field.word("raft_role", "leader, follower, candidate, listener", "Its current Raft role")
              .orNull(),
          Field.text("leader", "The leader that it follows").orNull(),
          Field.number("term", "The Raft term").orNull(),
          Field.number("commit_index", "Its Raft commit index").orNull(),
          Field.number("applied_index", "The last log index that it has applied").orNull(),
          Field.number("lag", "How many entries it is behind").orNull(),
          Field.text("version", "The release that it runs").orNull(),
          Field.flag("ready", "Whether it can issue IDs"),
          Field.flag("draining", "Whether it is drained"),
          Field.text("trouble", "What is wrong with it, if anything").orNull(),
          Field.time("clock", "Its wall-clock time").orNull(),
          Field.number("clock_offset_millis", "How far its clock is ahead of the median clock")
              .orNull(),
          Field.number("disk_usable_bytes", "Free space on its data disk").orNull(),
          Field.number("disk_total_bytes", "Size of its data disk").orNull(),
          Field.number("map_used_bytes", "Space used in its live store").orNull(),
          Field.number("map_bytes", "Capacity of its live store").orNull(),
          Field.text("peer_tls", "Its TLS mode for traffic between nodes").orNull(),
          Field.time("peer_certificate_ends", "When its peer certificate expires").orNull(),
          Field.number("incarnation", "Identifies the current run of its process").orNull());

  private static final Model PENDING =
      Model.answer(
          "PendingMember",
          Field.text("name", "The member's name"),
          Field.word("role", MemberStatus.Role.class, "Whether it will vote"),
          Field.text("raft_address", "The address for traffic between nodes"),
          Field.text("in_place_of", "The member that it replaces").orNull(),
          Field.number("lag", "How many entries it is behind").orNull());

  private static final Model CLUSTER =
      Model.answer(
          "Cluster",
          Field.text("cluster_id", "The cluster's permanent id").orNull(),
          Field.number("epoch", "Increases with every restore"),
          Field.text("leader", "The leader's name").orNull(),
          Field.number("term", "The Raft term").orNull(),
          Field.time("replicated_time", "The time that a majority of the clocks has reached")
              .orNull(),
          Field.number("configuration_index", "Log index of the last membership change").orNull(),
          Field.text("self", "The node that served this request"),
          Field.word("access", AccessMode.class, "Whether credentials are required").orNull(),
          Field.number("rows", "Number of rows in the replicated state").orNull(),
          Field.number("rows_max", "Row capacity; the state stops growing at 80% of it").orNull(),
          Field.objects("members", MEMBER, "All members"),
          Field.object("pending", PENDING, "The member that is being added").orNull());

  private static final Model CHANGE =
      Model.answer(
          "MemberChange",
          Field.text("name", "The member's name"),
          Field.word(
              "state", "done, in_progress", "Repeat the request while the change is in progress"),
          Field.number("configuration_index", "Log index of this change").orNull());

  private static final Field EXPECTED =
      Field.number(
          "configuration_index",
          "Apply the change only if the last membership change has" + " this index");

  private static final Model DRAIN_STATE =
      Model.answer(
          "Duty",
          Field.text("node", "The member"),
          Field.flag("draining", "Whether it is drained"),
          Field.text("leader", "The current leader").orNull(),
          Field.text("detail", "A warning, if something needs attention").orNull());

  static final List<Call> ALL =
      List.of(
          Call.of("GET /v1/cluster", "getCluster", "Get the status of the cluster and its members")
              .gives(CLUSTER),
          Call.of("POST /v1/cluster/commit", "commitEntry", "Commit a no-op log entry")
              .gives(
                  Model.answer(
                      "CommittedEntry",
                      Field.number("term", "The entry's term"),
                      Field.number("index", "The entry's log index"),
                      Field.text("leader", "The leader's name").orNull(),
                      Field.fraction("millis", "How long it took"))),
          Call.of(
                  "POST /v1/cluster/transfer-leader",
                  "transferLeader",
                  "Transfer leadership to another voter")
              .takes(
                  Model.request(
                      "TransferRequest",
                      Field.text("to", "The new leader; defaults to the most up-to-date voter")))
              .gives(
                  Model.answer(
                      "Transfer",
                      Field.text("from", "The previous leader").orNull(),
                      Field.text("leader", "The current leader")))
              .refuses(Code.MEMBER_NOT_FOUND, Code.MEMBER_UNFIT),
          membershipChange(
                  "POST /v1/cluster/members", "addMember", "Add a node that is waiting to join")
              .takes(
                  Model.request(
                      "AddRequest",
                      Field.text("name", "The node's name").needed(),
                      Field.text("raft_address", "HOST:PORT").needed(),
                      Field.word("role", "voter, listener", "Its role, by default voter"))),
          membershipChange(
              "POST /v1/cluster/members/{name}/promote",
              "promoteMember",
              "Promote a listener to voter"),
          membershipChange(
                  "POST /v1/cluster/members/{name}/replace",
                  "replaceMember",
                  "Replace a voter with another node")
              .takes(
                  Model.request(
                      "ReplaceRequest",
                      Field.text("by", "The new node, or a listener").needed(),
                      Field.text("raft_address", "HOST:PORT of a new node"))),
          membershipChange("DELETE /v1/cluster/members/{name}", "removeMember", "Remove a member"),
          Call.of("POST /v1/cluster/members/{name}/drain", "drainMember", "Drain a member")
              .takes(
                  Model.request(
                      "DrainRequest",
                      Field.flag("force", "Drain it even if no other voter is serving")))
              .gives(DRAIN_STATE)
              .refuses(Code.MEMBER_NOT_FOUND, Code.LAST_SERVING_MEMBER),
          Call.of(
                  "POST /v1/cluster/members/{name}/undrain",
                  "undrainMember",
                  "Return a drained member to service")
              .gives(DRAIN_STATE)
              .refuses(Code.MEMBER_NOT_FOUND),
          Call.of(
                  "POST /v1/cluster/members/{name}/snapshot",
                  "takeSnapshot",
                  "Make a member take a local snapshot")
              .gives(
                  Model.answer(
                      "Snapshot",
                      Field.text("node", "The member"),
                      Field.flag("taken", "False if the previous snapshot was up to date"),
                      Field.number("term", "Term of the newest snapshot's last entry"),
                      Field.number("index", "Index of the newest snapshot's last entry"),
                      Field.number("size_bytes", "Size of the snapshot file"),
                      Field.number("millis", "How long it took")))
              .refuses(Code.MEMBER_NOT_FOUND, Code.SNAPSHOT_RUNNING, Code.SNAPSHOT_FAILED),
          Call.of(
                  "GET /v1/cluster/snapshot",
                  "downloadSnapshot",
                  "Download a snapshot of the whole state")
              .note("The snapshot contains the cluster's secret.")
              .givesFile("application/octet-stream")
              .refuses(Code.BACKUP_FAILED));

  private ClusterCalls() {}

  private static Call membershipChange(String route, String id, String summary) {
    return Call.of(route, id, summary)
        .query(EXPECTED)
        .gives(CHANGE)
        .gives(HttpStatus.ACCEPTED, CHANGE)
        .refuses(
            Code.MEMBER_NOT_FOUND,
            Code.MEMBER_NOT_READY,
            Code.MEMBER_UNFIT,
            Code.MEMBERSHIP_CONFLICT,
            Code.QUORUM_AT_RISK);
  }
}
