package io.tidemark.node.operate;

import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.access.StoredAccess;
import io.tidemark.node.cluster.member.RaftMember;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.MemberStatus.ProcessStatus;
import io.tidemark.node.cluster.peer.MemberStatus.RaftStatus;
import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.cluster.peer.PendingMember;
import io.tidemark.node.cluster.process.Build;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.operate.ClusterObservation.Check;
import io.tidemark.node.operate.ClusterObservation.Health;
import io.tidemark.node.operate.ClusterObservation.IssuerStatus;
import io.tidemark.node.operate.ClusterObservation.Overview;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Reports the status of the cluster and the health of this node. */
public final class ClusterStatusService {

  /** How long the other members have to respond. */
  private static final long STATUS_MILLIS_MAX = 800;

  private ClusterStatusService() {}

  /** Requests the status of all members. Blocks until they respond or time out. */
  public static Overview overview(
      NodeConfig config, @Nullable RaftMember member, String notReadyReason, long nowMillis) {
    if (member == null) {
      return Overview.withoutState(
          config.name(), Optional.empty(), 0, listed(config, notReadyReason, nowMillis));
    }
    try {
      return ofMember(config, member);
    } catch (IllegalStateException e) {
      if (member.isRunning()) {
        throw e;
      }
      return overview(
          config, null, notReadyReason, nowMillis); // A stopping node has closed its store.
    }
  }

  private static Overview ofMember(NodeConfig config, RaftMember member) {
    member.peers().reconnect().join();
    // Read first: a change that is based on these statuses must fail if the members changed since.
    long membersIndex = member.read(view -> view.cluster().members().index());
    CompletableFuture<Optional<PendingMember>> pending = member.peers().pending(STATUS_MILLIS_MAX);
    List<MemberStatus> members = member.peers().statuses(STATUS_MILLIS_MAX).join();
    ClusterRecord cluster = member.read(view -> view.cluster());
    return new Overview(
        Optional.of(cluster.clusterId()),
        cluster.epoch(),
        Optional.ofNullable(member.leader()),
        member.raftState().term(),
        cluster.replicatedTimeMillis(),
        member.read(TimeStepRecord::of).heldMillis(),
        membersIndex,
        config.name(),
        members,
        cluster.current(),
        pending.join(),
        cluster.rows(),
        cluster.rowsMax(),
        Optional.of(new StoredAccess(member, member.rootKey() != null).access().mode()),
        member.read(ClusterStatusService::issuers));
  }

  /** Returns the counters of the nodes that respond. */
  public static List<NodeTraffic> traffic(@Nullable RaftMember member) {
    return member == null || !member.isRunning()
        ? List.of()
        : member.peers().traffic(STATUS_MILLIS_MAX).join();
  }

  private static List<IssuerStatus> issuers(View view) {
    long now = view.cluster().replicatedTimeMillis();
    List<IssuerStatus> issuers = new ArrayList<>();
    IssuerRecord.live(view)
        .forEach((number, issuer) ->
            issuers.add(
                new IssuerStatus(
                    issuer.name(),
                    number,
                    issuer.httpAddress(),
                    issuer.zone(),
                    issuer.version(),
                    issuer.registeredMillis(),
                    now + issuer.leaseLeftMillis(view))));
    return issuers;
  }

  /**
   * Returns this node's health, from its Raft member and the reason why it can't issue IDs, if any.
   */
  public static Health health(@Nullable RaftMember member, String notReadyReason) {
    List<Check> checks = new ArrayList<>();
    boolean raft = member == null || member.isRunning();
    checks.add(
        new Check("raft", raft, raft ? "" : "the Raft server has closed; restart the process"));
    if (member != null) {
      NodeName leader = member.leader();
      checks.add(
          new Check(
              "leader", leader != null, leader == null ? "no leader is known" : leader.value()));
    }
    checks.add(new Check("issuing", notReadyReason.isEmpty(), notReadyReason));
    return new Health(raft, raft && notReadyReason.isEmpty(), checks);
  }

  /** Returns the configured members, for use before Raft has started. */
  private static List<MemberStatus> listed(
      NodeConfig config, String notReadyReason, long nowMillis) {
    ProcessStatus own =
        new ProcessStatus(
            config.httpAddress().toString(), Build.current().version(), nowMillis, null);
    List<MemberStatus> members = new ArrayList<>();
    for (Map.Entry<NodeName, HostPort> peer : config.peers().entrySet()) {
      boolean self = peer.getKey().equals(config.name());
      members.add(
          new MemberStatus(
              peer.getKey(),
              MemberStatus.Role.VOTER,
              self ? MemberStatus.State.UP : MemberStatus.State.UNKNOWN,
              peer.getValue().toString(),
              self ? own : ProcessStatus.UNKNOWN,
              RaftStatus.UNKNOWN,
              false,
              self ? notReadyReason : "",
              /* awaitsRejoin= */ false));
    }
    return members;
  }
}
