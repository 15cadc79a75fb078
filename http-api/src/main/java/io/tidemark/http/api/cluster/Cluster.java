package io.tidemark.http.api.cluster;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.access.AccessMode;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.operate.ClusterObservation.Overview;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of the cluster, as one node sees it.
 *
 * @param clusterId the cluster's permanent id
 * @param epoch increases with every restore
 * @param leader the leader's name
 * @param term the Raft term
 * @param replicatedTime the time that a majority of the clocks has reached
 * @param heldTime the time of the majority's clocks, while it is beyond the step limit
 * @param configurationIndex log index of the last membership change
 * @param self the node that served this request
 * @param access whether credentials are required
 * @param rows number of rows in the replicated state
 * @param rowsMax row capacity; the state stops growing at 80% of it
 * @param members all members
 * @param pending the member that is being added
 * @param issuers the issuers that have a lease
 */
public record Cluster(
    @Nullable String clusterId,
    long epoch,
    @Nullable String leader,
    @Nullable Long term,
    @Nullable Instant replicatedTime,
    @Nullable Instant heldTime,
    @Nullable Long configurationIndex,
    String self,
    @Schema(oneOf = AccessMode.class) @Nullable String access,
    @Nullable Long rows,
    @Nullable Long rowsMax,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Member> members,
    @Nullable JoiningMember pending,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<IssuerProcess> issuers) {

  /** Converts the node's result. */
  public static Cluster of(Overview overview) {
    return new Cluster(
        overview.clusterId().orElse(null),
        overview.epoch(),
        overview.leader().map(NodeName::value).orElse(null),
        Unknowns.number(overview.term()),
        Unknowns.time(overview.replicatedTimeMillis()),
        Unknowns.time(overview.heldTimeMillis()),
        Unknowns.number(overview.membersIndex()),
        overview.self().value(),
        overview.access().map(AccessMode::word).orElse(null),
        Unknowns.number(overview.rows()),
        Unknowns.number(overview.rowsMax()),
        overview.members().stream().map(member -> Member.of(member, overview)).toList(),
        overview.pending().map(JoiningMember::of).orElse(null),
        overview.issuers().stream().map(IssuerProcess::of).toList());
  }
}
