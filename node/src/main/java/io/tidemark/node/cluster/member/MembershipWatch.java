package io.tidemark.node.cluster.member;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.Dismiss;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.start.AddressBook;
import io.tidemark.node.cluster.start.UnfinishedRemoval;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps the identity file in sync with the current configuration, so that the next start probes the
 * right members. Also halts a node that has been removed.
 *
 * <ol>
 *   <li>A joining node becomes a member with the first configuration after its admission that
 *       contains it. Older configurations in the log refer to an earlier member of the same name.
 *   <li>A member halts when the leader dismisses it, or a peer reports a later configuration
 *       without it. For a voter, both happen only once the final configuration is committed (see
 *       {@link UnfinishedRemoval}). Its own log shows at most the joint one, under which an
 *       election can need its vote.
 * </ol>
 */
final class MembershipWatch {

  /** A member of release 1.4.0 reports a removal while it is still joint. */
  private static final Executor AFTER_AN_ELECTION =
      CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS);

  private final DataDirectory directory;
  private final AddressBook addressBook;
  private final FaultHandler faults;
  private final PeerTransport transport;
  private final AtomicBoolean halting = new AtomicBoolean();
  private final AtomicLong reportedIndex = new AtomicLong(-1);

  MembershipWatch(
      DataDirectory directory,
      AddressBook addressBook,
      FaultHandler faults,
      PeerTransport transport) {
    this.directory = directory;
    this.addressBook = addressBook;
    this.faults = faults;
    this.transport = transport;
  }

  /** Handles the membership in the applied state. Called on the apply thread. */
  void onMembership(ClusterRecord cluster) {
    addresses(cluster.members()).forEach(transport::expect);
    try {
      addressBook.catchUp(addresses(cluster.members()), cluster.members().index());
      Identity known = directory.identity().orElseThrow();
      addressBook.retire(known.members().peers(), after(known, cluster).members().peers());
      directory.update(before -> after(before, cluster));
    } catch (IOException e) {
      faults.halt(
          new Fault(
              Fault.Cause.LOG_FAILED,
              "the identity file can't be written: %s; check the disk".formatted(e.getMessage()),
              e));
    }
  }

  /** Handles the leader's notice that this node was removed. */
  Dismiss.Response dismiss(Dismiss.Request request) {
    Identity identity = directory.identity().orElseThrow();
    boolean meant =
        identity.clusterId().equals(request.clusterId())
            && identity.node().value().equals(request.node())
            && request.membersIndex() > identity.members().index();
    if (meant) {
      halt(identity, request.membersIndex());
    }
    return new Dismiss.Response(meant);
  }

  /** Returns whether a peer has reported a later membership, which may omit this node. */
  boolean isBehind() {
    return reportedIndex.get() > directory.identity().orElseThrow().members().index();
  }

  /**
   * Halts if a peer reports a later membership without this node, in case the leader's notice was
   * lost. A brief report has no members, and only shows whether this node {@link #isBehind}.
   */
  void onReport(Probe.Response peer) {
    Identity identity = directory.identity().orElseThrow();
    if (identity.phase() != Identity.Phase.FORMED
        || peer.phase() != Probe.Phase.FORMED
        || !identity.clusterId().equals(peer.clusterId())
        || peer.membersIndex() <= identity.members().index()) {
      return;
    }
    reportedIndex.accumulateAndGet(peer.membersIndex(), Math::max);
    if (!peer.peers().isEmpty()
        && !String.valueOf(identity.members().peers().get(identity.node()))
            .equals(peer.peers().get(identity.node().value()))) {
      haltSoon(identity, peer.membersIndex());
    }
  }

  private void haltSoon(Identity identity, long membersIndex) {
    if (!halting.getAndSet(true)) {
      AFTER_AN_ELECTION.execute(() -> halt(identity, membersIndex));
    }
  }

  private void halt(Identity identity, long membersIndex) {
    faults.halt(
        new Fault(
            Fault.Cause.REMOVED,
            "node %s was removed from cluster %s by log index %d; to bring it back, add it as a new member with an empty directory"
                .formatted(identity.node(), identity.clusterId(), membersIndex),
            null));
  }

  private Identity after(Identity before, ClusterRecord cluster) {
    Membership members = cluster.members();
    if (members.index() <= before.members().index() || !members.contains(before.node())) {
      return before;
    }
    Identity moved =
        before.withMembers(
            addressBook.current(addresses(members)), members.listeners(), members.index());
    return before.phase() == Identity.Phase.JOINING
        ? moved.formed().withIncarnation(cluster.nextIncarnation() - 1)
        : moved;
  }

  /** Returns the addresses of the current members. */
  static SortedMap<NodeName, HostPort> addresses(Membership members) {
    SortedMap<NodeName, HostPort> addresses = new TreeMap<>();
    members
        .addresses()
        .forEach((node, address) -> {
          if (members.contains(node)) {
            addresses.put(node, HostPort.parse(address));
          }
        });
    return addresses;
  }
}
