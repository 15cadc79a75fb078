package io.tidemark.node.cluster.start;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.config.identity.StartRefusedException.Kind;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Moves all members to new addresses before any of them runs Raft. No majority is reachable at the
 * addresses in the log, so the members agree among themselves, and unanimously: a majority could
 * include a copy whose original forms another majority at the old addresses.
 *
 * <ol>
 *   <li>A node waits until every member proposes the same addresses. It has written nothing yet.
 *   <li>It commits to them on disk, and no longer starts at its old address.
 *   <li>It runs Raft once every member has committed. {@code AddressUpdate} then brings the new
 *       addresses into the log.
 * </ol>
 *
 * Every address must change, so that a process left behind can reach none of the moved ones. For
 * use by one thread.
 */
public final class ClusterMove {

  /** A busy machine may miss a probe. */
  private static final int SILENT_ROUNDS = 3;

  private final NodeConfig config;
  private final DataDirectory directory;
  private final AddressBook addressBook;
  private final ExchangeClient client;
  private final StartProgress progress;

  public ClusterMove(
      NodeConfig config,
      DataDirectory directory,
      AddressBook addressBook,
      ExchangeClient client,
      StartProgress progress) {
    this.config = config;
    this.directory = directory;
    this.addressBook = addressBook;
    this.client = client;
    this.progress = progress;
  }

  /** Steps 1 and 2, for the addresses in the node's settings. */
  public void agree(StartExchange exchange)
      throws IOException, StartRefusedException, InterruptedException {
    Identity identity = identity();
    requireAllChanged(identity);
    requireOldAddressesSilent(identity);
    SortedMap<String, String> plan = StartExchange.texts(config.peers());
    SortedSet<NodeName> omitted = new TreeSet<>(identity.members().peers().keySet());
    omitted.removeAll(config.peers().keySet());
    while (true) {
      SortedMap<NodeName, Probe.Response> agreeing =
          probeAll(config.peers(), probe -> proposes(probe, plan) || hasCommitted(probe, plan));
      long latest =
          agreeing.values().stream()
              .mapToLong(Probe.Response::membersIndex)
              .reduce(identity.members().index(), Math::max);
      // This node may have missed a removal; then a member that knows more vouches for the list.
      if (!omitted.isEmpty() && latest == identity.members().index()) {
        pause(
            "node %s can't move cluster %s without its members %s; add their new addresses to --peers on every node"
                .formatted(config.name(), identity.clusterId(), omitted));
        continue;
      }
      exchange.proposeMove();
      SortedSet<NodeName> missing = missing(config.peers(), agreeing);
      if (missing.isEmpty()) {
        addressBook.begin(identity.members().peers(), config.peers(), latest);
        updateIdentity();
        exchange.endMove();
        return;
      }
      pause(
          "node %s waits to move cluster %s with all members; start %s with --move cluster and the same --peers. Nothing has changed on this node yet"
              .formatted(config.name(), identity.clusterId(), missing));
    }
  }

  /** Completes step 2, which writes two files. */
  public void updateIdentity() throws IOException {
    directory.update(known ->
        known.withMembers(
            addressBook.current(known.members().peers()),
            known.members().listeners(),
            known.members().index()));
  }

  /** Step 3; returns at once if no move is waiting for it. */
  public void awaitConfirmation() throws IOException, InterruptedException {
    AddressBook.Pending move = addressBook.pending();
    if (move == null || move.confirmed()) {
      return;
    }
    SortedMap<NodeName, HostPort> members = move.members();
    while (true) {
      SortedMap<NodeName, Probe.Response> committed =
          probeAll(members, probe -> hasCommitted(probe, move.addresses()));
      SortedSet<NodeName> missing = missing(members, committed);
      // A later configuration proves that Raft has run since, which needed everyone's commitment.
      if (missing.isEmpty()
          || committed.values().stream().anyMatch(of -> of.membersIndex() > move.membersIndex())) {
        addressBook.confirm(move);
        return;
      }
      pause(
          "node %s has moved, and waits for %s to move too; start them with --move cluster and the peers %s"
              .formatted(config.name(), missing, move.addresses()));
    }
  }

  private void requireAllChanged(Identity identity) throws StartRefusedException {
    for (Map.Entry<NodeName, HostPort> member : identity.members().peers().entrySet()) {
      if (member.getValue().equals(config.peers().get(member.getKey()))) {
        throw new StartRefusedException(
            Kind.CONFLICT,
            "--move cluster needs a new address for every member, but node %s stays at %s; give it another host or port too, or move one node at a time with --move node"
                .formatted(member.getKey(), member.getValue()));
      }
    }
  }

  private void requireOldAddressesSilent(Identity identity) throws StartRefusedException {
    for (int round = 0; round < SILENT_ROUNDS; round++) {
      SortedMap<NodeName, Probe.Response> running = probeAll(identity.members().peers(), _ -> true);
      if (!running.isEmpty()) {
        throw new StartRefusedException(
            Kind.CONFLICT,
            "node %s of cluster %s still responds at its old address %s; stop all nodes before you move the cluster, or move one node at a time with --move node"
                .formatted(
                    running.firstKey(),
                    identity.clusterId(),
                    identity.members().peers().get(running.firstKey())));
      }
    }
  }

  private static boolean proposes(Probe.Response probe, SortedMap<String, String> plan) {
    return probe.phase() == Probe.Phase.STARTING && probe.peers().equals(plan);
  }

  /** Returns whether a member has recorded the planned addresses, for itself and for this node. */
  private boolean hasCommitted(Probe.Response probe, SortedMap<String, String> plan) {
    Predicate<String> asPlanned =
        name -> !probe.peers().containsKey(name) || probe.peers().get(name).equals(plan.get(name));
    return probe.phase() == Probe.Phase.FORMED
        && asPlanned.test(probe.node())
        && asPlanned.test(config.name().value());
  }

  /** Probes the members and returns the responses from this cluster that pass a test. */
  private SortedMap<NodeName, Probe.Response> probeAll(
      SortedMap<NodeName, HostPort> members, Predicate<Probe.Response> test) {
    SortedMap<NodeName, Probe.Response> probes = new TreeMap<>();
    new ProbeRounds(config.name(), members, client)
        .probeAll()
        .forEach((name, response) -> {
          if (response instanceof ProbeRounds.ProbeResult.Responded(Probe.Response probe)
              && identity().clusterId().equals(probe.clusterId())
              && test.test(probe)) {
            probes.put(name, probe);
          }
        });
    return probes;
  }

  private SortedSet<NodeName> missing(Map<NodeName, ?> members, Map<NodeName, ?> present) {
    SortedSet<NodeName> missing = new TreeSet<>(members.keySet());
    missing.removeAll(present.keySet());
    missing.remove(config.name());
    return missing;
  }

  private void pause(String reason) throws IOException, InterruptedException {
    directory.claim();
    progress.waiting(reason);
    TimeUnit.MILLISECONDS.sleep(ProbeRounds.ROUND_PAUSE_MILLIS);
  }

  private Identity identity() {
    return directory.identity().orElseThrow();
  }
}
