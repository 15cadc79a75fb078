package io.tidemark.node.cluster.start;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.PeerId;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.exchange.Probe.ObservedProgress;
import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.cluster.formation.StaleDiskCheck;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.config.identity.StartRefusedException.Kind;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks whether a node with existing data may run Raft: it must still be a member, and its disk
 * must not be a stale copy. Probes in rounds until a majority of the voters has responded, using
 * the latest configuration that any responder knows. Not thread-safe.
 */
public final class MembershipCheck {

  /** A joining node has registered no incarnation that its disk could be missing. */
  private static final long ANY_INCARNATION = Long.MAX_VALUE;

  private final NodeConfig config;
  private final Identity identity;
  private final long lastIndex;
  private final ObservedProgress own;
  private final SkipAgreement skips;
  private final OlderDiskGuard disk;
  private final ExchangeClient client;
  private Members latest;

  /** A configuration, and the source that reported it. */
  private record Members(
      long index, SortedMap<NodeName, HostPort> addresses, Set<NodeName> listeners, String source) {

    SortedSet<NodeName> voters() {
      SortedSet<NodeName> voters = new TreeSet<>(addresses.keySet());
      voters.removeAll(listeners);
      return voters;
    }
  }

  /** The result of one round. */
  public sealed interface Verdict {
    /** The node may run Raft. */
    record Passed() implements Verdict {}

    /** Too few members have responded so far. */
    record Waiting(String reason) implements Verdict {}
  }

  /**
   * @param lastIndex the last index in this node's log or snapshots
   * @param skips the agreement on skipped log entries
   */
  public MembershipCheck(
      NodeConfig config,
      Identity identity,
      long lastIndex,
      SkipAgreement skips,
      OlderDiskGuard disk,
      ExchangeClient client) {
    this.disk = disk;
    this.skips = skips;
    this.config = config;
    this.identity = identity;
    this.lastIndex = lastIndex;
    this.own =
        identity.phase() == Identity.Phase.JOINING
            ? new ObservedProgress(
                ANY_INCARNATION,
                identity.processNonce(),
                Math.max(lastIndex, identity.members().index()))
            : new ObservedProgress(identity.incarnation(), identity.processNonce(), lastIndex);
    this.client = client;
    this.latest =
        new Members(
            identity.members().index(),
            identity.members().peers(),
            identity.members().listeners(),
            "this directory");
  }

  /**
   * Runs one round of probes.
   *
   * @param callers the nodes that have called this one. They may have joined or moved while it was
   *     away, and be the only members left
   */
  public Verdict runRound(SortedMap<NodeName, HostPort> callers)
      throws IOException, StartRefusedException {
    SortedMap<NodeName, HostPort> targets = new TreeMap<>(config.peers());
    targets.putAll(identity.members().peers());
    targets.putAll(latest.addresses());
    SortedMap<NodeName, HostPort> strangers = new TreeMap<>(callers);
    strangers.entrySet().removeAll(targets.entrySet());
    ofThisCluster(new ProbeRounds(config.name(), strangers, client).probeAll())
        .forEach(this::learn);
    targets.putAll(latest.addresses());
    // A peer that halts doesn't respond, so this node must know of a dispute before the peer does.
    SortedMap<NodeName, ProbeRounds.ProbeResult> responses =
        new ProbeRounds(config.name(), targets, client, disk.others(), disk.isDisputed())
            .probeAll();
    SortedMap<NodeName, Probe.Response> members = ofThisCluster(responses);
    members.forEach(this::learn);
    requireOwnCluster(responses);
    requireMembership();
    Verdict verdict = evaluate(members, applicants(responses));
    return verdict instanceof Verdict.Passed ? settle(responses) : verdict;
  }

  /** Checks that the members also agree on which log entries to skip. */
  private Verdict settle(SortedMap<NodeName, ProbeRounds.ProbeResult> responses)
      throws IOException, StartRefusedException {
    SortedMap<NodeName, ProbeRounds.ProbeResult> ofMembers = new TreeMap<>(responses);
    ofMembers.keySet().retainAll(latest.addresses().keySet());
    return skips
        .settle(ofMembers)
        .<Verdict>map(Verdict.Waiting::new)
        .orElseGet(Verdict.Passed::new);
  }

  private Verdict evaluate(SortedMap<NodeName, Probe.Response> probes, Set<NodeName> applicants)
      throws StartRefusedException {
    SortedSet<NodeName> voters = latest.voters();
    SortedMap<NodeName, ObservedProgress> observed = new TreeMap<>();
    Map<NodeName, Map<String, Sighting>> sightings = new TreeMap<>();
    applicants.forEach(emptied -> sightings.put(emptied, Map.of()));
    for (Map.Entry<NodeName, Probe.Response> entry : probes.entrySet()) {
      NodeName peer = entry.getKey();
      if (latest.addresses().containsKey(peer)) {
        disk.require(peer, entry.getValue());
      }
      if (voters.contains(peer)) {
        observed.put(peer, entry.getValue().seen());
        sightings.put(peer, entry.getValue().sightings());
      }
    }
    Optional<String> dispute = disk.compare(sightings, voters, latest.addresses().keySet());
    if (dispute.isPresent()) {
      // The node waits instead of exiting, because its probes halt the other history's nodes.
      return new Verdict.Waiting(dispute.get());
    }
    // A joining node votes once its log has reached its admission.
    boolean votes =
        voters.contains(config.name())
            && (identity.phase() != Identity.Phase.JOINING
                || lastIndex >= identity.members().index());
    int majority = voters.size() / 2 + 1;
    if (observed.size() + (votes ? 1 : 0) < majority) {
      SortedSet<NodeName> missing = new TreeSet<>(voters);
      missing.remove(config.name());
      missing.removeAll(observed.keySet());
      return new Verdict.Waiting(
          "node %s waits for a majority of cluster %s before it votes; %s of %s other members responded: %s; start %d of %s. If the members have changed while this node was away, add a current one to --peers. A restore is the last resort, and other nodes may have newer data than this one: stop them all, run 'tidemark snapshot save FILE --data-dir DIR' on every directory that is left, and restore the one with the highest log index"
              .formatted(
                  config.name(),
                  identity.clusterId(),
                  observed.size(),
                  observed.size() + missing.size(),
                  observed.keySet(),
                  majority - observed.size() - (votes ? 1 : 0),
                  missing));
    }
    Optional<String> finding = StaleDiskCheck.finding(own, observed);
    if (finding.isPresent()) {
      throw disk.refusal(finding.get());
    }
    return new Verdict.Passed();
  }

  /** Returns the nodes that have given up their directories, and wait to be admitted. */
  private static Set<NodeName> applicants(SortedMap<NodeName, ProbeRounds.ProbeResult> responses) {
    return responses.keySet().stream()
        .filter(name ->
            responses.get(name) instanceof ProbeRounds.ProbeResult.Responded(Probe.Response probe)
                && probe.phase() == Probe.Phase.APPLICANT)
        .collect(Collectors.toSet());
  }

  /** Returns the responses from nodes of this cluster that have loaded their observations. */
  private SortedMap<NodeName, Probe.Response> ofThisCluster(
      SortedMap<NodeName, ProbeRounds.ProbeResult> responses) {
    SortedMap<NodeName, Probe.Response> probes = new TreeMap<>();
    responses.forEach((name, response) -> {
      if (response instanceof ProbeRounds.ProbeResult.Responded(Probe.Response probe)
          && identity.clusterId().equals(probe.clusterId())
          && (probe.phase() == Probe.Phase.FORMED
              || probe.phase() == Probe.Phase.PREPARED
              || probe.phase() == Probe.Phase.JOINING)) {
        probes.put(name, probe);
      }
    });
    return probes;
  }

  /**
   * If the addresses of half of the voters lead to another cluster, no majority can respond, and
   * the directory is probably the wrong one. Fewer are stale addresses, and must not stop a start.
   */
  private void requireOwnCluster(SortedMap<NodeName, ProbeRounds.ProbeResult> responses)
      throws StartRefusedException {
    SortedMap<NodeName, String> foreign = new TreeMap<>();
    for (NodeName voter : latest.voters()) {
      String clusterId =
          switch (responses.get(voter)) {
            case ProbeRounds.ProbeResult.Responded(Probe.Response probe)
                when probe.phase() == Probe.Phase.FORMED ->
                probe.clusterId();
            case ProbeRounds.ProbeResult.WrongNode(PeerId actual) -> actual.clusterId();
            case null, default -> null;
          };
      if (clusterId != null && !clusterId.equals(identity.clusterId())) {
        foreign.put(voter, clusterId);
      }
    }
    if (!foreign.isEmpty() && 2 * foreign.size() >= latest.voters().size()) {
      NodeName name = foreign.firstKey();
      throw new StartRefusedException(
          Kind.CONFLICT,
          "data directory %s belongs to cluster %s, but node %s at %s is a member of cluster %s; give this node the directory of that cluster, or the peers of its own"
              .formatted(
                  config.dataDir(),
                  identity.clusterId(),
                  name,
                  latest.addresses().get(name),
                  foreign.get(name)));
    }
  }

  /**
   * Returns a joining node's identity with the latest known members. Call after the check passed.
   */
  public Identity joining() {
    return latest.addresses().containsKey(config.name())
        ? identity
        : identity.withMembers(
            latest.addresses(),
            identity.members().listeners().contains(config.name())
                ? withSelf(latest.listeners())
                : latest.listeners(),
            latest.index());
  }

  private Set<NodeName> withSelf(Set<NodeName> names) {
    Set<NodeName> all = new TreeSet<>(names);
    all.add(config.name());
    return all;
  }

  private void learn(NodeName from, Probe.Response probe) {
    if (probe.membersIndex() > latest.index()) {
      SortedMap<NodeName, HostPort> addresses = new TreeMap<>();
      probe
          .peers()
          .forEach((name, address) -> addresses.put(new NodeName(name), HostPort.parse(address)));
      latest =
          new Members(
              probe.membersIndex(),
              addresses,
              probe.listeners().stream().map(NodeName::new).collect(Collectors.toSet()),
              "node " + from);
    }
  }

  /** A joining node is not a member yet, and need not be. */
  private void requireMembership() throws StartRefusedException {
    if (identity.phase() == Identity.Phase.FORMED
        && !latest.addresses().containsKey(config.name())) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "node %s was removed from cluster %s, whose members are %s as of log index %d, according to %s; to bring the node back, add it as a new member with an empty directory"
              .formatted(
                  config.name(),
                  identity.clusterId(),
                  latest.addresses().keySet(),
                  latest.index(),
                  latest.source()));
    }
    HostPort current = latest.addresses().get(config.name());
    if (identity.phase() == Identity.Phase.FORMED
        && !Objects.equals(current, identity.members().peers().get(config.name()))) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "node %s of cluster %s has moved to %s, according to %s, and this directory is from before the move; start the node at its new address, with the directory that it has there"
              .formatted(config.name(), identity.clusterId(), current, latest.source()));
    }
  }
}
