package io.tidemark.node.cluster.exchange;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies this node on the Raft port, and reports requests that reached the wrong node.
 *
 * <p>An address proves nothing. With a stale DNS record, a reused IP address or a wrong port
 * forward, one node responds for two members, and a minority could commit. So every request names
 * its addressee and every response its responder, and both sides compare:
 *
 * <ul>
 *   <li>{@link AddresseeCheck} rejects requests that are meant for another node.
 *   <li>{@link RaftResponderCheck} and {@link ExchangeClient} discard responses from another node,
 *       such as a removed process.
 * </ul>
 *
 * <p>A name can be used again, and its removed process may still run behind a partition. So the
 * Raft configuration records the log index at which each member was admitted, and a response
 * carries the index of the configuration that its process started with. A lower one is from the
 * removed process.
 *
 * <p>Thread-safe.
 */
public final class PeerIdentity {

  private static final Logger LOG = LoggerFactory.getLogger(PeerIdentity.class);

  private static final int LOGGED_MISMATCHES_MAX = 256;

  /** More than a cluster has members. */
  private static final int CALLERS_MAX = 32;

  private static final long RECONNECT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final Metadata.Key<String> STARTED_AT =
      Metadata.Key.of("tidemark-started-at-index", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> CALLER_ADDRESS =
      Metadata.Key.of("tidemark-caller-address", Metadata.ASCII_STRING_MARSHALLER);

  private final HeartbeatClocks clocks;
  private final Runnable mismatchCounter;
  private final Map<Object, Long> reconnectedNanos = new ConcurrentHashMap<>();
  private final Set<String> logged = ConcurrentHashMap.newKeySet();
  private volatile Consumer<MemberCall> callListener = _ -> {};
  private final Map<NodeName, HostPort> callers = new ConcurrentHashMap<>();
  private volatile @Nullable HostPort address;
  private volatile PeerId self;
  private volatile @Nullable Raft raft;

  /** This node's Raft server. No method blocks. */
  public interface Raft {

    /** Returns the log index of the configuration that this process started with. */
    long startedAtIndex();

    /**
     * Returns the log index of the configuration that a member was admitted under; -1 if unknown.
     */
    long admittedAtIndex(String node);

    /** Drops Raft's connection to a member; the next request resolves its name again. */
    void reconnect(String node);
  }

  /**
   * @param mismatchCounter runs for each mismatch; must not block
   */
  public PeerIdentity(NodeName name, Runnable mismatchCounter) {
    this(name, new HeartbeatClocks(InstantSource.system(), System::nanoTime), mismatchCounter);
  }

  /** Creates the identity of a member, whose Raft messages carry clocks. */
  public PeerIdentity(NodeName name, HeartbeatClocks clocks, Runnable mismatchCounter) {
    this.clocks = clocks;
    this.self = new PeerId(name.value(), null);
    this.mismatchCounter = mismatchCounter;
  }

  /** Sets this node's cluster, once that is final. Until then only names are compared. */
  public void setCluster(String clusterId) {
    self = new PeerId(self.node(), clusterId);
  }

  /** Sets the address at which the members reach this node. Its requests carry it. */
  public void setAddress(HostPort own) {
    address = own;
  }

  /**
   * Returns the nodes that have probed this node as a member of their cluster, and where they are.
   */
  public SortedMap<NodeName, HostPort> callers() {
    return new TreeMap<>(callers);
  }

  /** Adds this node's address to the headers of a request. */
  void introduce(Metadata headers) {
    HostPort own = address;
    if (own != null) {
      headers.put(CALLER_ADDRESS, own.toString());
    }
  }

  void recordCaller(PeerId addressee, String caller, Metadata headers) {
    String at = headers.get(CALLER_ADDRESS);
    if (at == null
        || addressee.clusterId() == null
        || !addressee.equals(self)
        || callers.size() >= CALLERS_MAX) {
      return;
    }
    try {
      callers.put(new NodeName(caller), HostPort.parse(at));
    } catch (IllegalArgumentException e) {
      LOG.debug("a caller's name or address is not valid", e);
    }
  }

  /** Must be called before the Raft server starts. */
  public void setRaft(Raft server) {
    raft = server;
  }

  /**
   * Sets the listener for requests to this node's name in a cluster that is not known to be its
   * own. It must not block.
   */
  public void onForeignCall(Consumer<MemberCall> listener) {
    callListener = listener;
  }

  /** Returns whether the addressee is this node's name in a cluster not known to be its own. */
  boolean isForeignNamesake(PeerId addressee) {
    PeerId own = self;
    String cluster = addressee.clusterId();
    return addressee.node().equals(own.node())
        && cluster != null
        && !cluster.equals(own.clusterId());
  }

  void reportForeignCall(MemberCall call) {
    callListener.accept(call);
  }

  /** Names this node in the headers of a response, or of a stream that carries its term. */
  void sign(Metadata headers) {
    headers.put(PeerId.RESPONDER, self);
    Raft server = raft;
    if (server != null) {
      headers.put(STARTED_AT, Long.toString(server.startedAtIndex()));
    }
  }

  /** Returns the responder named in these headers; null if they name none. */
  @Nullable PeerId responderOf(Metadata headers) {
    PeerId named = headers.get(PeerId.RESPONDER);
    String startedAt = headers.get(STARTED_AT);
    Raft server = raft;
    return named != null
            && startedAt != null
            && server != null
            && Long.parseLong(startedAt) < server.admittedAtIndex(named.node())
        ? new PeerId(named.node(), named.clusterId(), true)
        : named;
  }

  /** Returns the signer of these headers, unless it is of another cluster or has been replaced. */
  @Nullable NodeName memberThatSigned(Metadata headers) {
    PeerId signer = responderOf(headers);
    String cluster = self.clusterId();
    return signer != null
            && !signer.removed()
            && cluster != null
            && cluster.equals(signer.clusterId())
        ? new NodeName(signer.node())
        : null;
  }

  /** Returns whether a connection to the wrong node may be replaced now: at most once a second. */
  boolean mayReconnect(Object connection) {
    long now = System.nanoTime();
    reconnectedNanos.values().removeIf(last -> now - last >= RECONNECT_INTERVAL_NANOS);
    return reconnectedNanos.putIfAbsent(connection, now) == null;
  }

  /** A healthy connection to the wrong node would otherwise outlive a corrected DNS record. */
  void reconnectRaft(String node) {
    Raft server = raft;
    if (server != null && mayReconnect(node)) {
      server.reconnect(node);
    }
  }

  public HeartbeatClocks clocks() {
    return clocks;
  }

  PeerId self() {
    return self;
  }

  /** Returns the id of the member of this node's cluster that has the given name. */
  PeerId member(NodeName name) {
    return new PeerId(name.value(), self.clusterId());
  }

  /** Counts a mismatch, and logs it the first time that it occurs between these two nodes. */
  void reportMismatch(PeerId expected, PeerId actual) {
    mismatchCounter.run();
    String mismatch = WrongPeerException.describe(expected, actual);
    if (logged.size() < LOGGED_MISMATCHES_MAX && logged.add(mismatch)) {
      LOG.warn(
          "{} and does not count towards a quorum; check the DNS record or port forwarding of {}",
          mismatch,
          expected.node());
    }
  }
}
