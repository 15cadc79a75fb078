package io.tidemark.http.openapi;

import io.micronaut.http.HttpStatus;
import io.tidemark.access.AccessMode;
import io.tidemark.node.peer.MemberStatus;
import io.tidemark.node.service.request.Problem.Code;
import java.util.List;

/** The operations on the cluster and its members. */
final class ClusterRoutes {

  private static final Model MEMBER =
      Model.response(
          "Member",
          Field.text("name", "The member's name"),
          Field.word("role", MemberStatus.Role.class, "Whether the member votes"),
          Field.word("state", MemberStatus.State.class, "Whether the member is reachable"),
          Field.text("raft_address", "The address for traffic between nodes"),
          Field.text("http_address", "The address for HTTP clients").nullable(),
          Field.word("raft_role", "leader, follower, candidate, listener", "Its current Raft role")
              .nullable(),
          Field.text("leader", "The leader that it follows").nullable(),
          Field.number("term", "The Raft term").nullable(),
          Field.number("commit_index", "Its Raft commit index").nullable(),
          Field.number("applied_index", "The last log index that it has applied").nullable(),
          Field.number("lag", "How many entries it is behind").nullable(),
          Field.text("version", "The release that it runs").nullable(),
          Field.flag("ready", "Whether it can issue IDs"),
          Field.flag("draining", "Whether it is drained"),
          Field.text("trouble", "What is wrong with it, if anything").nullable(),
          Field.time("clock", "Its wall-clock time").nullable(),
          Field.number("clock_offset_millis", "How far its clock is ahead of the median clock")
              .nullable(),
          Field.number("disk_usable_bytes", "Free space on its data disk").nullable(),
          Field.number("disk_total_bytes", "Size of its data disk").nullable(),
          Field.number("map_used_bytes", "Space used in its live store").nullable(),
          Field.number("map_bytes", "Capacity of its live store").nullable(),
          Field.text("peer_tls", "Its TLS mode for traffic between nodes").nullable(),
          Field.time("peer_certificate_ends", "When its peer certificate expires").nullable(),
          Field.number("incarnation", "Identifies the current run of its process").nullable());

  private static final Model PENDING =
      Model.response(
          "PendingMember",
          Field.text("name", "The member's name"),
          Field.word("role", MemberStatus.Role.class, "Whether it will vote"),
          Field.text("raft_address", "The address for traffic between nodes"),
          Field.text("in_place_of", "The member that it replaces").nullable(),
          Field.number("lag", "How many entries it is behind").nullable());

  private static final Model CLUSTER =
      Model.response(
          "Cluster",
          Field.text("cluster_id", "The cluster's permanent id").nullable(),
          Field.number("epoch", "Increases with every restore"),
          Field.text("leader", "The leader's name").nullable(),
          Field.number("term", "The Raft term").nullable(),
          Field.time("replicated_time", "The time that a majority of the clocks has reached")
              .nullable(),
          Field.number("configuration_index", "Log index of the last membership change").nullable(),
          Field.text("self", "The node that served this request"),
          Field.word("access", AccessMode.class, "Whether credentials are required").nullable(),
          Field.number("rows", "Number of rows in the replicated state").nullable(),
          Field.number("rows_max", "Row capacity; the state stops growing at 80% of it").nullable(),
          Field.objects("members", MEMBER, "All members"),
          Field.object("pending", PENDING, "The member that is being added").nullable());

  private static final Model CHANGE =
      Model.response(
          "MemberChange",
          Field.text("name", "The member's name"),
          Field.word(
              "state", "done, in_progress", "Repeat the request while the change is in progress"),
          Field.number("configuration_index", "Log index of this change").nullable());

  private static final Field EXPECTED =
      Field.number(
          "configuration_index",
          "Apply the change only if the last membership change has" + " this index");

  private static final Model DRAIN_STATE =
      Model.response(
          "Duty",
          Field.text("node", "The member"),
          Field.flag("draining", "Whether it is drained"),
          Field.text("leader", "The current leader").nullable(),
          Field.text("detail", "A warning, if something needs attention").nullable());

  static final List<ApiOperation> ALL =
      List.of(
          ApiOperation.of(
                  "GET /v1/cluster", "getCluster", "Get the status of the cluster and its members")
              .returns(CLUSTER),
          ApiOperation.of("POST /v1/cluster/commit", "commitEntry", "Commit a no-op log entry")
              .returns(
                  Model.response(
                      "CommittedEntry",
                      Field.number("term", "The entry's term"),
                      Field.number("index", "The entry's log index"),
                      Field.text("leader", "The leader's name").nullable(),
                      Field.fraction("millis", "How long it took"))),
          ApiOperation.of(
                  "POST /v1/cluster/transfer-leader",
                  "transferLeader",
                  "Transfer leadership to another voter")
              .requestBody(
                  Model.request(
                      "TransferRequest",
                      Field.text("to", "The new leader; defaults to the most up-to-date voter")))
              .returns(
                  Model.response(
                      "Transfer",
                      Field.text("from", "The previous leader").nullable(),
                      Field.text("leader", "The current leader")))
              .errors(Code.MEMBER_NOT_FOUND, Code.MEMBER_UNFIT),
          membershipChange(
                  "POST /v1/cluster/members", "addMember", "Add a node that is waiting to join")
              .requestBody(
                  Model.request(
                      "AddRequest",
                      Field.text("name", "The node's name").required(),
                      Field.text("raft_address", "HOST:PORT").required(),
                      Field.word("role", "voter, listener", "Its role, by default voter"))),
          membershipChange(
              "POST /v1/cluster/members/{name}/promote",
              "promoteMember",
              "Promote a listener to voter"),
          membershipChange(
                  "POST /v1/cluster/members/{name}/replace",
                  "replaceMember",
                  "Replace a voter with another node")
              .requestBody(
                  Model.request(
                      "ReplaceRequest",
                      Field.text("by", "The new node, or a listener").required(),
                      Field.text("raft_address", "HOST:PORT of a new node"))),
          membershipChange("DELETE /v1/cluster/members/{name}", "removeMember", "Remove a member"),
          ApiOperation.of("POST /v1/cluster/members/{name}/drain", "drainMember", "Drain a member")
              .requestBody(
                  Model.request(
                      "DrainRequest",
                      Field.flag("force", "Drain it even if no other voter is serving")))
              .returns(DRAIN_STATE)
              .errors(Code.MEMBER_NOT_FOUND, Code.LAST_SERVING_MEMBER),
          ApiOperation.of(
                  "POST /v1/cluster/members/{name}/undrain",
                  "undrainMember",
                  "Return a drained member to service")
              .returns(DRAIN_STATE)
              .errors(Code.MEMBER_NOT_FOUND),
          ApiOperation.of(
                  "POST /v1/cluster/members/{name}/snapshot",
                  "takeSnapshot",
                  "Make a member take a local snapshot")
              .returns(
                  Model.response(
                      "Snapshot",
                      Field.text("node", "The member"),
                      Field.flag("taken", "False if the previous snapshot was up to date"),
                      Field.number("term", "Term of the newest snapshot's last entry"),
                      Field.number("index", "Index of the newest snapshot's last entry"),
                      Field.number("size_bytes", "Size of the snapshot file"),
                      Field.number("millis", "How long it took")))
              .errors(Code.MEMBER_NOT_FOUND, Code.SNAPSHOT_RUNNING, Code.SNAPSHOT_FAILED),
          ApiOperation.of(
                  "GET /v1/cluster/snapshot",
                  "downloadSnapshot",
                  "Download a snapshot of the whole state")
              .description("The snapshot contains the cluster's secret.")
              .returnsFile("application/octet-stream")
              .errors(Code.BACKUP_FAILED));

  private ClusterRoutes() {}

  private static ApiOperation membershipChange(String route, String id, String summary) {
    return ApiOperation.of(route, id, summary)
        .query(EXPECTED)
        .returns(CHANGE)
        .returns(HttpStatus.ACCEPTED, CHANGE)
        .errors(
            Code.MEMBER_NOT_FOUND,
            Code.MEMBER_NOT_READY,
            Code.MEMBER_UNFIT,
            Code.MEMBERSHIP_CONFLICT,
            Code.QUORUM_AT_RISK);
  }
}
