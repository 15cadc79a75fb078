package io.tidemark.replica.ratis;

import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes Ratis connect to a member's current address. Ratis itself keeps the first address that it
 * saw for a name until the process ends, and has no method to replace it.
 *
 * <p>The route is corrected right before each use, not when a configuration is applied. Otherwise a
 * candidate could count the vote of a process that still runs at a member's former address.
 * Thread-safe.
 */
public final class PeerRoutes implements InvocationHandler {

  private static final Logger LOG = LoggerFactory.getLogger(PeerRoutes.class);

  private static final String KEY = Addresses.class.getName();

  /** Port: where members are while the configuration in the log has not caught up with a move. */
  @FunctionalInterface
  public interface Addresses {

    /** Returns the address to connect to; normally {@code configured}. */
    String current(String member, String configured);
  }

  private final RaftServer server;
  private final GrpcServicesImpl services;
  private final Addresses addresses;
  private final LeadershipControl leadership = new LeadershipControl();
  private final AcknowledgementGuard guard;
  private final VoteRequests votes;

  /** Mirrors the addresses in Ratis' map of connections. */
  private final Map<RaftPeerId, String> routes = new ConcurrentHashMap<>();

  private PeerRoutes(
      RaftServer server,
      GrpcServicesImpl services,
      Addresses addresses,
      AcknowledgementGuard guard) {
    this.server = server;
    this.services = services;
    this.addresses = addresses;
    this.guard = guard;
    this.votes =
        new VoteRequests(Rpc.timeoutMax(server.getProperties()).toLong(TimeUnit.MILLISECONDS));
  }

  /** Makes the server that is built with these parameters use the given addresses. */
  public static void setAddresses(Parameters parameters, Addresses addresses) {
    parameters.put(KEY, addresses, Addresses.class);
  }

  /** Wraps the transport of a server. */
  static GrpcServices wrap(
      RaftServer server,
      GrpcServices services,
      AcknowledgementGuard guard,
      @Nullable Parameters parameters) {
    Addresses given = parameters == null ? null : parameters.get(KEY, Addresses.class);
    Addresses addresses = Objects.requireNonNullElse(given, (_, configured) -> configured);
    return (GrpcServices)
        Proxy.newProxyInstance(
            PeerRoutes.class.getClassLoader(),
            new Class<?>[] {GrpcServices.class},
            new PeerRoutes(server, (GrpcServicesImpl) services, addresses, guard));
  }

  static PeerRoutes of(RaftServer.Division division) {
    return of(division.getRaftServer());
  }

  static PeerRoutes of(RaftServer server) {
    return (PeerRoutes) Proxy.getInvocationHandler(server.getServerRpc());
  }

  /** Ends the longer waits for votes. Does nothing on Ratis' own transport. */
  static void leaderKnown(RaftServer.Division division) {
    if (Proxy.isProxyClass(division.getRaftServer().getServerRpc().getClass())) {
      of(division).votes.leaderKnown();
    }
  }

  /**
   * Replaces the connections to a silent peer. Blocks for up to five seconds.
   *
   * <p>An appender moves to the new connections only when one of its streams fails, and Ratis would
   * give them 3 s to finish. So this fails the heartbeats' stream first.
   */
  public static void reconnect(RaftServer server, RaftPeerId peer) {
    PeerProxyMap<? extends Closeable> proxies = of(server).services.getProxies();
    try {
      Object client = proxies.getProxy(peer);
      if (RatisInternals.read(RatisInternals.HEARTBEAT_CHANNEL, client)
          instanceof ManagedChannel heartbeats) {
        heartbeats.shutdownNow();
      }
    } catch (IOException | RuntimeException e) {
      LOG.debug("there is no connection to {}", peer, e);
    }
    proxies.resetProxy(peer);
  }

  /** Returns the unwrapped transport. */
  GrpcServicesImpl services() {
    return services;
  }

  LeadershipControl leadership() {
    return leadership;
  }

  VoteRequests votes() {
    return votes;
  }

  AcknowledgementGuard guard() {
    return guard;
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    switch (method.getName()) {
      case "addRaftPeers" -> remember(arguments[0]);
      case "requestVote" -> {
        RequestVoteRequestProto request = (RequestVoteRequestProto) arguments[0];
        RaftGroupId group = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
        return votes.send(server.getDivision(group), request, () -> requestVote(request));
      }
      case "startLeaderElection" -> {
        return startElection((StartLeaderElectionRequestProto) arguments[0]);
      }
      case "async" -> routeToLeader();
      default -> {}
    }
    try {
      return method.invoke(services, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    RaftRpcRequestProto header = request.getServerRequest();
    // If all its requests fail, a candidate becomes a follower for another election timeout.
    guard.requireFlushedLog(header);
    leadership.requireCandidacyAllowed();
    ByteString voter = header.getReplyId();
    routeTo(voter);
    resetConnectBackoff(RaftPeerId.valueOf(voter));
    RequestVoteReplyProto reply = services.requestVote(request);
    // A leader tells a candidate that it doesn't know to stop. But it may add this one again.
    RaftServer.Division division =
        server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
    return ElectionRole.isBeingAdded(division.getRaftConf(), server.getId())
        ? reply.toBuilder().setShouldShutdown(false).build()
        : reply;
  }

  /**
   * Reports a failure as an unsuccessful response, so that the transfer of leadership times out.
   * After an immediate exception, Ratis would keep the transfer pending, and refuse all entries
   * until the next election ({@code TransferLeadership.start}).
   */
  private StartLeaderElectionReplyProto startElection(StartLeaderElectionRequestProto request) {
    ByteString successor = request.getServerRequest().getReplyId();
    try {
      routeTo(successor);
      return services.startLeaderElection(request);
    } catch (IOException | RuntimeException e) {
      LOG.warn("{} could not be asked to take over: {}", successor.toStringUtf8(), e.getMessage());
      return StartLeaderElectionReplyProto.getDefaultInstance();
    }
  }

  /**
   * Makes a failed connection retry at once. gRPC waits up to two minutes between attempts, and
   * fails every request meanwhile. Ratis ends that wait for appends, but not for votes, so a
   * candidate would miss that a voter is back. The next request can still fail, while it connects.
   */
  private void resetConnectBackoff(RaftPeerId peer) throws IOException {
    Object client = services.getProxies().getProxy(peer);
    try {
      RatisInternals.RESET_CONNECT_BACKOFF.invoke(client);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Ratis can't reset a connection's backoff", e);
    }
  }

  /** From now on, requests to this peer go to its current address. */
  void route(RaftPeer peer) {
    String address = addresses.current(peer.getId().toString(), peer.getAddress());
    if (!address.equals(routes.get(peer.getId()))) {
      replace(RaftPeer.newBuilder(peer).setAddress(address).build());
    }
  }

  private synchronized void remember(Object peers) {
    List<RaftPeer> added =
        peers instanceof Collection<?> many
            ? many.stream().map(RaftPeer.class::cast).toList()
            : List.of((RaftPeer[]) peers);
    services.addRaftPeers(added);
    added.forEach(peer -> routes.putIfAbsent(peer.getId(), peer.getAddress()));
  }

  private void routeTo(ByteString member) throws IOException {
    for (RaftGroupId group : server.getGroupIds()) {
      routeTo(server.getDivision(group), RaftPeerId.valueOf(member));
    }
  }

  /** The asynchronous protocol has one request, which asks the leader for its commit index. */
  private void routeToLeader() throws IOException {
    for (RaftGroupId group : server.getGroupIds()) {
      RaftServer.Division division = server.getDivision(group);
      routeTo(division, division.getInfo().getLeaderId());
    }
  }

  private void routeTo(RaftServer.Division division, @Nullable RaftPeerId member) {
    RaftPeer peer =
        division.getRaftConf().getPeer(member, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
    if (peer != null) {
      route(peer);
    }
  }

  private synchronized void replace(RaftPeer peer) {
    String before = routes.get(peer.getId());
    if (before == null || before.equals(peer.getAddress())) {
      remember(List.of(peer));
      return;
    }
    LOG.info("connecting to {} at {} instead of {}", peer.getId(), peer.getAddress(), before);
    PeerProxyMap<? extends Closeable> proxies = services.getProxies();
    CheckedSupplier<? extends Closeable, IOException> former;
    // Ratis takes this lock before it concludes that a peer is missing.
    synchronized (RatisInternals.read(RatisInternals.PROXIES_RESET_LOCK, proxies)) {
      former = proxies.computeIfAbsent(peer);
      ((Map<?, ?>) RatisInternals.read(RatisInternals.PROXIES_PEERS, proxies)).remove(peer.getId());
      proxies.addRaftPeers(List.of(peer));
    }
    routes.put(peer.getId(), peer.getAddress());
    // Closing takes seconds, and the caller may hold the lock of the server.
    Thread.ofVirtual().name("tidemark-reroute-" + peer.getId()).start(() -> close(former));
  }

  private static void close(CheckedSupplier<? extends Closeable, IOException> connection) {
    try {
      connection.get().close();
    } catch (IOException | RuntimeException e) {
      LOG.debug("the connection to a former address was not closed", e);
    }
  }
}
