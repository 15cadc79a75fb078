package io.tidemark.replica.ratis;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.crypto.MasterKey;
import io.tidemark.replica.RecordingFaults;
import io.tidemark.replica.RecordingListener;
import io.tidemark.replica.live.StoreFactory;
import io.tidemark.replica.snapshot.SnapshotBounds;
import io.tidemark.snapshot.StateHash;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.LeaderElection;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * A real Ratis server with its replica, using gRPC on loopback. It can be stopped and restarted.
 */
public final class Member implements AutoCloseable {

  static final int SEGMENT_BYTES = 2_000;

  private static final SnapshotBounds BOUNDS = new SnapshotBounds(20, Long.MAX_VALUE, 0, 0);

  private static final TimeDuration LONGER_THAN_A_TEST = TimeDuration.valueOf(1, TimeUnit.HOURS);

  private final RaftPeer peer;
  private final Path home;
  private final StallingFsync directoryFsync = new StallingFsync();
  private int segmentBytes = SEGMENT_BYTES;
  private Consumer<RaftProperties> elections = properties -> {};
  private Consumer<RaftProperties> changes = properties -> {};
  private StoreFactory stores = directory -> new MemoryStore();
  private volatile List<MasterKey> masterKeys = List.of();
  private Admission admission = Admission.NONE;
  private RecordingFaults faults = new RecordingFaults();
  private RecordingListener listener = new RecordingListener();
  private @Nullable ReplicaStateMachine machine;
  private @Nullable RaftServer server;

  Member(RaftPeer peer, Path home) {
    this.peer = peer;
    this.home = home;
  }

  /** Small limits, so that a few entries cause segment rolls, snapshots and purges. */
  private RaftSettings settings(int members) {
    int electionMillisMin = members == 1 ? 100 : 600;
    return new RaftSettings(
        raftDirectory(), electionMillisMin, 2 * electionMillisMin, segmentBytes);
  }

  /** Campaigns and sends heartbeats as usual, but keeps leading while the JVM is starved. */
  void appointAsLeader() {
    elections =
        properties -> {
          Rpc.setFirstElectionTimeoutMax(properties, Rpc.timeoutMax(properties));
          Rpc.setTimeoutMax(properties, LONGER_THAN_A_TEST);
          LeaderElection.setLeaderStepDownWaitTime(properties, LONGER_THAN_A_TEST);
          // Ratis assumes that a joining member has already been silent for one election timeout.
          RaftServerConfigKeys.setStagingTimeout(properties, LONGER_THAN_A_TEST.multiply(2));
        };
  }

  /** Votes, but never campaigns. */
  void appointAsFollower() {
    elections =
        properties -> {
          Rpc.setTimeoutMin(properties, LONGER_THAN_A_TEST);
          Rpc.setTimeoutMax(properties, LONGER_THAN_A_TEST.multiply(2));
        };
  }

  void useSegmentsOf(int bytes) {
    segmentBytes = bytes;
  }

  /** Overrides for the default settings. */
  void useProperties(Consumer<RaftProperties> changing) {
    changes = changing;
  }

  void useAdmission(Admission admitted) {
    admission = admitted;
  }

  public void useKeys(MasterKey... keys) {
    masterKeys = List.of(keys);
  }

  public void useStores(StoreFactory factory) {
    stores = factory;
  }

  /** Starts from the directory only, as a new process would. */
  public void start(RaftGroup group) throws IOException {
    start(group, BOUNDS);
  }

  /** Starts without ever taking a snapshot. */
  void startWithoutSnapshots(RaftGroup group) throws IOException {
    start(group, new SnapshotBounds(Long.MAX_VALUE, Long.MAX_VALUE, 0, 0));
  }

  public void start(RaftGroup group, SnapshotBounds bounds) throws IOException {
    faults = new RecordingFaults();
    listener = new RecordingListener();
    machine =
        new ReplicaStateMachine(
            replicaDirectory(), stores, () -> masterKeys, bounds, faults, listener, listener);
    machine.useDirectoryFsync(directoryFsync);
    machine.requireReadableConfiguration(
        raftDirectory().resolve(group.getGroupId().getUuid().toString()).resolve("current"));
    RaftProperties properties = settings(group.getPeers().size()).toProperties();
    elections.accept(properties);
    changes.accept(properties);
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    GrpcConfigKeys.Server.setPort(properties, TestCluster.portOf(peer));
    Parameters parameters = new Parameters();
    admission.addTo(parameters);
    server =
        RaftServer.newBuilder()
            .setServerId(peer.getId())
            .setGroup(group)
            .setStateMachineRegistry(id -> machine)
            .setProperties(properties)
            .setParameters(parameters)
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    server.start();
    ElectionRole.update(server.getDivision(group.getGroupId()), admission);
  }

  /** Shuts down gracefully. */
  public void stop() throws IOException {
    if (server != null) {
      directoryFsync.resume();
      machine().expectClose();
      server.close();
      server = null;
    }
  }

  @Override
  public void close() throws IOException {
    stop();
  }

  public boolean isRunning() {
    return server != null;
  }

  RaftPeer peer() {
    return peer;
  }

  public String name() {
    return peer.getId().toString();
  }

  public Path replicaDirectory() {
    return home.resolve("replica");
  }

  Path raftDirectory() {
    return home.resolve("raft");
  }

  StallingFsync directoryFsync() {
    return directoryFsync;
  }

  public RecordingFaults faults() {
    return faults;
  }

  public RecordingListener listener() {
    return listener;
  }

  public ReplicaStateMachine machine() {
    return Objects.requireNonNull(machine, "not started");
  }

  RaftServer server() {
    return Objects.requireNonNull(server, "not running");
  }

  public RaftServer.Division division() throws IOException {
    return server().getDivision(TestCluster.GROUP_ID);
  }

  long syncedIndex() {
    try {
      return division().getRaftLog().getFlushIndex();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  LifeCycle.State lifeCycle() throws IOException {
    return division().getInfo().getLifeCycleState();
  }

  RaftGroupMemberId id() throws IOException {
    return division().getMemberId();
  }

  boolean leads() throws IOException {
    return isRunning() && division().getInfo().isLeaderReady();
  }

  public LogPosition applied() {
    return machine().applied();
  }

  public long nextIncarnation() {
    return machine().read(view -> view.cluster().nextIncarnation());
  }

  public boolean hasNamespace(String name) {
    NamespaceKey key = new NamespaceKey(TenantId.DEFAULT, new NamespaceName(name));
    return machine().read(view -> view.table(NamespaceRecord.TABLE).get(key) != null);
  }

  Set<NodeName> voters() {
    return machine().read(view -> view.cluster().voters());
  }

  /** The state and its log index, for comparing members. */
  StateAt state() {
    return machine()
        .read(view -> new StateAt(view.cluster().applied().index(), StateHash.of(view)));
  }

  record StateAt(long index, String hash) {}
}
