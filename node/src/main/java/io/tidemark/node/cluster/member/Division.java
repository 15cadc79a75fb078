package io.tidemark.node.cluster.member;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.leadership.MajorityWatch;
import io.tidemark.node.cluster.leadership.Voters;
import io.tidemark.node.cluster.read.ReadIndexes;
import io.tidemark.node.cluster.start.AddressBook;
import io.tidemark.node.cluster.watch.ConnectionWatch;
import io.tidemark.node.config.HostPort;
import io.tidemark.replica.ratis.KnownCommits;
import io.tidemark.replica.ratis.VoteRequests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Wraps Ratis' division, which is this node's part of the Raft group. Thread-safe.
 *
 * <p>Ratis serves a repeated (client id, call id) pair from its retry cache. The client id here is
 * random per process and every request has a unique call id, so no response is ever replayed.
 */
final class Division implements MajorityWatch.Raft, ConnectionWatch.Raft {

  private static final long STEP_DOWN_MILLIS_MAX = 1_000;

  private final RaftServer server;
  private final RaftServer.Division division;

  /**
   * The division's request interface. Going through the server would cost one thread to forward
   * each request and another to wait for it.
   */
  private final RaftClientAsynchronousProtocol requests;

  private final RaftGroupId group;
  private final AddressBook addresses;
  private final KnownCommits commits;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong nextCallId = new AtomicLong(1);

  /**
   * @param server must be started
   */
  Division(RaftServer server, RaftGroupId group, AddressBook addresses) throws IOException {
    this.addresses = addresses;
    this.server = server;
    this.group = group;
    this.division = server.getDivision(group);
    this.requests = (RaftClientAsynchronousProtocol) division;
    this.commits = KnownCommits.attachTo(division);
  }

  boolean isAlive() {
    return division.getInfo().isAlive();
  }

  @Override
  public NodeName self() {
    return nameOf(server.getId());
  }

  String clusterId() {
    return group.getUuid().toString();
  }

  /** Returns whether this node is the leader and has committed an entry in its own term. */
  boolean isLeaderReady() {
    return division.getInfo().isLeader() && division.getInfo().isLeaderReady();
  }

  @Nullable NodeName leader() {
    RaftPeerId leader = division.getInfo().getLeaderId();
    return leader == null ? null : nameOf(leader);
  }

  String role() {
    return division.getInfo().getCurrentRole().name().toLowerCase(Locale.ROOT);
  }

  long term() {
    return division.getInfo().getCurrentTerm();
  }

  long commitIndex() {
    return division.getRaftLog().getLastCommittedIndex();
  }

  /** See {@link KnownCommits#learn}. */
  CompletableFuture<Void> learnCommit(LogPosition committed) {
    return commits.learn(committed);
  }

  long appliedIndex() {
    return division.getInfo().getLastAppliedIndex();
  }

  /** Returns a view of the log's progress that never blocks. */
  DivisionProgress progress() {
    return new DivisionProgress(this, division);
  }

  /** Returns the position of an entry that this node has just applied. */
  LogPosition positionOf(long index) {
    TermIndex entry = division.getRaftLog().getTermIndex(index);
    return new LogPosition(entry == null ? term() : entry.getTerm(), index);
  }

  /**
   * Returns the index that each member has reported as committed and flushed. It is never higher
   * than what the member has on disk.
   */
  SortedMap<NodeName, Long> heldIndexes() {
    SortedMap<NodeName, Long> held = new TreeMap<>();
    for (CommitInfoProto commit : division.getCommitInfos()) {
      held.put(nameOf(RaftPeerId.valueOf(commit.getServer().getId())), commit.getCommitIndex());
    }
    return held;
  }

  @Override
  public long leaderForMillis() {
    RoleInfoProto info = division.getInfo().getRoleInfoProto();
    return info.getRole() == RaftPeerRole.LEADER ? info.getRoleElapsedTimeMs() : 0;
  }

  @Override
  public SortedMap<NodeName, Long> silentMillis() {
    SortedMap<NodeName, Long> silent = new TreeMap<>();
    for (ServerRpcProto follower :
        division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
      silent.put(
          nameOf(RaftPeerId.valueOf(follower.getId().getId())), follower.getLastRpcElapsedTimeMs());
    }
    return silent;
  }

  @Override
  public SortedMap<NodeName, Long> unresponsiveMillis() {
    RoleInfoProto info = division.getInfo().getRoleInfoProto();
    if (info.getRole() != RaftPeerRole.CANDIDATE) {
      return silentMillis();
    }
    SortedMap<NodeName, Long> elapsed = new TreeMap<>();
    voters().keySet().forEach(voter -> elapsed.put(voter, info.getRoleElapsedTimeMs()));
    elapsed.remove(self());
    return elapsed;
  }

  /** See {@link VoteRequests#lateVoters}. */
  Set<String> lateVoters() {
    return VoteRequests.of(division).lateVoters();
  }

  @Override
  public void reconnect(NodeName peer) {
    RaftPeers.reconnect(server, peer.value());
  }

  SortedMap<NodeName, HostPort> voters() {
    return members(RaftPeerRole.FOLLOWER);
  }

  /** Returns the non-voting members. */
  SortedMap<NodeName, HostPort> listeners() {
    return members(RaftPeerRole.LISTENER);
  }

  /**
   * Returns whether these members are a majority; during joint consensus, of both configurations.
   */
  @Override
  public boolean isMajority(Set<NodeName> members) {
    return voterNames().isMajority(members);
  }

  Voters voterNames() {
    RaftConfiguration configuration = division.getRaftConf();
    return new Voters(
        namesOf(configuration.getCurrentPeers()), namesOf(configuration.getPreviousPeers()));
  }

  private static Set<NodeName> namesOf(Collection<RaftPeer> peers) {
    return peers.stream().map(peer -> nameOf(peer.getId())).collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Appends to the log, and may block; see {@link SubmitQueue}. If this node is not the leader, the
   * future fails or the reply contains an exception.
   */
  CompletableFuture<RaftClientReply> write(Message message) {
    return submit(message, RaftClientRequest.writeRequestType());
  }

  /**
   * Requests the leader's commit index and waits until this node has applied it. The request makes
   * the leader send its commit index immediately rather than with the next entry or heartbeat. Not
   * linearizable; see {@link ReadIndexes}.
   */
  CompletableFuture<RaftClientReply> catchUp() {
    return submit(Message.EMPTY, RaftClientRequest.readRequestType());
  }

  /**
   * Transfers leadership from this node to another voter, or steps down if Ratis throws. It throws
   * while it restarts the successor's appender, and then keeps the transfer pending, which makes it
   * refuse all entries until the next election ({@code TransferLeadership.start}).
   */
  CompletableFuture<RaftClientReply> transferLeadership(NodeName target, long timeoutMillis) {
    return leaveLeadership(RaftPeerId.valueOf(target.value()), timeoutMillis)
        .whenComplete((_, thrown) -> {
          if (thrown != null) {
            stepDown();
          }
        });
  }

  @Override
  public void stepDown() {
    var _ = leaveLeadership(null, STEP_DOWN_MILLIS_MAX);
  }

  /**
   * @param target null to let an election decide
   */
  private CompletableFuture<RaftClientReply> leaveLeadership(
      @Nullable RaftPeerId target, long timeoutMillis) {
    try {
      return server.transferLeadershipAsync(
          new TransferLeadershipRequest(
              client, server.getId(), group, nextCallId.getAndIncrement(), target, timeoutMillis));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Sets the new configuration, provided that the one it was planned against is still current. */
  CompletableFuture<RaftClientReply> setConfiguration(ChangePlan.Change change) {
    RaftConfiguration now = division.getRaftConf();
    return compareAndSet(
        SetConfigurationRequest.Arguments.newBuilder()
            .setServersInCurrentConf(before(change.before().voters()))
            .setListenersInCurrentConf(before(change.before().listeners()))
            .setServersInNewConf(after(now, change.voters(), change.joins(), RaftPeerRole.FOLLOWER))
            .setListenersInNewConf(
                after(now, change.listeners(), change.joins(), RaftPeerRole.LISTENER)));
  }

  /** Returns the voters and listeners in the Raft configuration, ignoring a pending move. */
  List<RaftPeer> configuredPeers() {
    RaftConfiguration now = division.getRaftConf();
    List<RaftPeer> peers = new ArrayList<>(now.getAllPeers(RaftPeerRole.FOLLOWER));
    peers.addAll(now.getAllPeers(RaftPeerRole.LISTENER));
    return peers;
  }

  /** Sets the same members with their current addresses, all with the given priority. */
  CompletableFuture<RaftClientReply> rewriteConfiguration(int priority) {
    RaftConfiguration now = division.getRaftConf();
    List<RaftPeer> voters = rewritten(now, RaftPeerRole.FOLLOWER, priority);
    List<RaftPeer> listeners = rewritten(now, RaftPeerRole.LISTENER, priority);
    return compareAndSet(
        SetConfigurationRequest.Arguments.newBuilder()
            .setServersInCurrentConf(voters)
            .setListenersInCurrentConf(listeners)
            .setServersInNewConf(voters)
            .setListenersInNewConf(listeners));
  }

  /** Only the new half of a joint configuration, so that a removed member never comes back. */
  private List<RaftPeer> rewritten(RaftConfiguration now, RaftPeerRole role, int priority) {
    return now.getCurrentPeers(role).stream()
        .map(peer ->
            RaftPeer.newBuilder(peer)
                .setAddress(addressOf(peer))
                .setPriority(priority)
                .setStartupRole(role)
                .build())
        .toList();
  }

  private CompletableFuture<RaftClientReply> compareAndSet(
      SetConfigurationRequest.Arguments.Builder arguments) {
    try {
      return server.setConfigurationAsync(
          new SetConfigurationRequest(
              client,
              server.getId(),
              group,
              nextCallId.getAndIncrement(),
              arguments.setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET).build()));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Ratis compares names only. */
  private static List<RaftPeer> before(Collection<NodeName> names) {
    return names.stream().map(name -> RaftPeer.newBuilder().setId(name.value()).build()).toList();
  }

  private static List<RaftPeer> after(
      RaftConfiguration now,
      Collection<NodeName> names,
      ChangePlan.@Nullable Joining joins,
      RaftPeerRole role) {
    return names.stream()
        .map(name -> {
          if (joins != null && joins.node().equals(name)) {
            return RaftPeers.admittedAt(
                RaftServers.peer(name, joins.address(), role), joins.admittedAtIndex());
          }
          RaftPeer member =
              now.getPeer(
                  RaftPeerId.valueOf(name.value()), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
          if (member == null) {
            throw new IllegalStateException(name + " is no longer a member");
          }
          return RaftPeer.newBuilder(member).setStartupRole(role).build();
        })
        .toList();
  }

  /** Returns the log index of Raft's current configuration. */
  long configurationIndex() {
    return division.getRaftConf().getLogEntryIndex();
  }

  private CompletableFuture<RaftClientReply> submit(Message message, RaftClientRequest.Type type) {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(server.getId())
            .setGroupId(group)
            .setCallId(nextCallId.getAndIncrement())
            .setMessage(message)
            .setType(type)
            .build();
    try {
      return requests.submitClientRequestAsync(request);
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private SortedMap<NodeName, HostPort> members(RaftPeerRole role) {
    SortedMap<NodeName, HostPort> members = new TreeMap<>();
    for (RaftPeer peer : division.getRaftConf().getAllPeers(role)) {
      members.put(nameOf(peer.getId()), HostPort.parse(addressOf(peer)));
    }
    return members;
  }

  private String addressOf(RaftPeer peer) {
    return addresses.current(peer.getId().toString(), peer.getAddress());
  }

  private static NodeName nameOf(RaftPeerId peer) {
    return new NodeName(peer.toString());
  }
}
