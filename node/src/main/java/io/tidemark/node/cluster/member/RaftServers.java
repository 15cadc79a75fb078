package io.tidemark.node.cluster.member;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.ExchangeService;
import io.tidemark.node.cluster.exchange.PeerExchange;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.replica.ratis.Admission;
import io.tidemark.replica.ratis.CommittedEntries;
import io.tidemark.replica.ratis.PeerRoutes;
import io.tidemark.replica.ratis.RaftSettings;
import io.tidemark.replica.ratis.ReplicaStateMachine;
import io.tidemark.replica.snapshot.SnapshotBounds;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.util.TimeDuration;

/** Builds this node's Raft server. */
final class RaftServers {

  /** The most log bytes that are retained before a snapshot, however few entries that is. */
  private static final long KEPT_BYTES_MAX = 16 << 20;

  /** Adding a node is aborted if it does not respond for this long while catching up. */
  static final long STAGING_MILLIS_MAX = 30_000;

  private static final long FIRST_ELECTION_MILLIS_MIN = 150;
  private static final TimeDuration SOLE_ELECTION = TimeDuration.valueOf(10, TimeUnit.MILLISECONDS);

  private RaftServers() {}

  /** Builds, but does not start, a server on existing storage. It also serves the peer exchange. */
  static RaftServer build(
      MemberSetup setup, ReplicaStateMachine stateMachine, PeerExchange exchange)
      throws IOException {
    Identity identity = setup.identity();
    Parameters parameters = new Parameters();
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters, ExchangeService.customizer(exchange, setup.transport(), setup.peerIdentity()));
    setup.transport().configureClient(parameters);
    PeerRoutes.setAddresses(parameters, setup.addresses());
    admissionOf(identity).addTo(parameters);
    new CommittedEntries(setup.disk()::heldIndex, setup.directory().root(), setup.ports().faults())
        .addTo(parameters);
    return RaftServer.newBuilder()
        .setServerId(RaftPeerId.valueOf(identity.node().value()))
        .setGroup(
            groupOf(
                identity,
                setup.config().peers().getOrDefault(identity.node(), setup.config().raft())))
        .setOption(StartupOption.RECOVER)
        .setStateMachine(stateMachine)
        .setProperties(propertiesOf(setup))
        .setParameters(parameters)
        .build();
  }

  /** Adds jitter to the snapshot thresholds, so that members don't all write snapshots at once. */
  static SnapshotBounds snapshotBounds(NodeLimits limits, RandomGenerator random) {
    long entries = limits.get(Limit.SNAPSHOT_ENTRIES);
    long bytes = limits.get(Limit.SNAPSHOT_BYTES);
    return new SnapshotBounds(
        entries + random.nextLong(entries / 4 + 1),
        bytes + random.nextLong(bytes / 4 + 1),
        limits.get(Limit.LOG_KEPT_ENTRIES),
        KEPT_BYTES_MAX);
  }

  static Admission admissionOf(Identity identity) {
    return identity.phase() == Identity.Phase.JOINING
        ? new Admission(identity.admissionTerm(), identity.members().index())
        : Admission.NONE;
  }

  static RaftGroupId groupIdOf(Identity identity) {
    return RaftGroupId.valueOf(UUID.fromString(identity.clusterId()));
  }

  private static RaftProperties propertiesOf(MemberSetup setup) {
    NodeLimits limits = setup.config().limits();
    RaftProperties properties =
        new RaftSettings(
                setup.directory().raft(),
                limits.getInt(Limit.ELECTION_MILLIS_MIN),
                limits.getInt(Limit.ELECTION_MILLIS_MAX),
                limits.getInt(Limit.LOG_SEGMENT_BYTES))
            .toProperties();
    if (isSoleFounder(setup.identity())) {
      RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, SOLE_ELECTION);
      RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, SOLE_ELECTION.multiply(2));
    } else {
      // Widens the range: nodes that start together would time out together and split the vote.
      RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
          properties, TimeDuration.valueOf(FIRST_ELECTION_MILLIS_MIN, TimeUnit.MILLISECONDS));
    }
    RaftServerConfigKeys.setStagingTimeout(
        properties, TimeDuration.valueOf(STAGING_MILLIS_MAX, TimeUnit.MILLISECONDS));
    GrpcConfigKeys.Server.setHost(properties, setup.config().raft().host());
    GrpcConfigKeys.Server.setPort(properties, setup.config().raft().port());
    return properties;
  }

  /** Once a node has registered, its log may name members that its identity file doesn't yet. */
  private static boolean isSoleFounder(Identity identity) {
    return identity.phase() == Identity.Phase.FORMED
        && identity.incarnation() == 0
        && identity.members().peers().size() == 1;
  }

  /**
   * Returns the initial group, which applies until the log has a configuration. A joining node
   * starts with an empty group, so it doesn't campaign before the leader has added it. A joining
   * listener must declare its role from the start; otherwise Ratis closes it at the first election
   * timeout because it is not in the configuration.
   */
  private static RaftGroup groupOf(Identity identity, HostPort self) {
    RaftGroupId id = groupIdOf(identity);
    if (identity.phase() == Identity.Phase.JOINING) {
      return identity.members().listeners().contains(identity.node())
          ? RaftGroup.valueOf(id, peer(identity.node(), self, RaftPeerRole.LISTENER))
          : RaftGroup.valueOf(id);
    }
    return RaftGroup.valueOf(
        id,
        identity.members().peers().entrySet().stream()
            .map(member ->
                peer(
                    member.getKey(),
                    member.getValue(),
                    identity.members().listeners().contains(member.getKey())
                        ? RaftPeerRole.LISTENER
                        : RaftPeerRole.FOLLOWER))
            .toList());
  }

  static RaftPeer peer(NodeName name, HostPort address, RaftPeerRole role) {
    return RaftPeer.newBuilder()
        .setId(name.value())
        .setAddress(address.toString())
        .setStartupRole(role)
        .build();
  }
}
