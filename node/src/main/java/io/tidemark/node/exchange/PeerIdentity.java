package io.tidemark.node.exchange;

import io.tidemark.core.NodeName;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who this node is on the Raft port, and where it reports requests that reached the wrong node.
 *
 * <p>An address proves nothing. With a stale DNS record, a reused IP address or a wrong port
 * forward, one node responds for two members, and a minority could commit. So every request names
 * its addressee and every response its responder, and both sides compare:
 *
 * <ul>
 *   <li>{@link AddresseeCheck} rejects requests that are meant for another node.
 *   <li>{@link RaftResponderCheck} and {@link ExchangeClient} discard responses from another node,
 *       which an older version sends because it does not check.
 * </ul>
 *
 * <p>Thread-safe.
 */
public final class PeerIdentity {

  private static final Logger LOG = LoggerFactory.getLogger(PeerIdentity.class);

  private static final int LOGGED_MISMATCHES_MAX = 256;

  private final Runnable mismatchCounter;
  private final Set<String> logged = ConcurrentHashMap.newKeySet();
  private volatile PeerId self;

  /**
   * @param mismatchCounter runs for each mismatch; must not block
   */
  public PeerIdentity(NodeName name, Runnable mismatchCounter) {
    this.self = new PeerId(name.value(), null);
    this.mismatchCounter = mismatchCounter;
  }

  /** Sets this node's cluster, once that is final. Until then only names are compared. */
  public void setCluster(String clusterId) {
    self = new PeerId(self.node(), clusterId);
  }

  PeerId self() {
    return self;
  }

  /** The member of this node's cluster that has the given name. */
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
