package io.tidemark.node.cluster.peer;

import io.tidemark.core.value.NodeName;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * How well a member gets its work done, by its own measurements. Serialized between nodes.
 *
 * @param appliedIndex the last log index that it has applied; -1 if unknown
 * @param working whether it knows a leader, and hasn't been waiting for seconds to apply an entry
 * @param stall why it makes no progress; empty unless it is stalled
 * @param slowness what it does slowly; empty unless it is slow
 * @param logWaitMillis the longest that an entry has recently waited to be written to its log
 * @param lateResponses by peer, how many of that peer's last {@link #RESPONSES} responses were late
 * @param links by peer, whether requests to it get responses; without the peers for which that is
 *     not known yet
 * @param gaveWay why it recently gave up leadership because of its network; otherwise empty
 * @param snapshotStalledMillis how long the writing of a snapshot has made no progress
 * @param archiveFault why it could not write the archive if it led; empty if it could, or there is
 *     no archive. Before its first test, a text that says so
 * @param slowApplyMillis how long it has recently waited to apply entries, counting only slow waits
 * @param lateVoters the voters that have recently responded too late to its requests for votes
 * @param draining whether it is drained or stopping
 */
public record MemberHealth(
    long appliedIndex,
    boolean working,
    String stall,
    String slowness,
    long logWaitMillis,
    Map<String, Integer> lateResponses,
    Map<String, LinkState> links,
    String gaveWay,
    long snapshotStalledMillis,
    String archiveFault,
    long slowApplyMillis,
    Set<String> lateVoters,
    boolean draining) {

  /** How many responses of each peer are evaluated. */
  public static final int RESPONSES = 20;

  /** Stands in for a member that has reported nothing. */
  public static final MemberHealth UNKNOWN =
      new MemberHealth(-1, true, "", "", 0, Map.of(), Map.of(), "", 0, "", 0);

  public MemberHealth {
    lateResponses = Map.copyOf(lateResponses);
    // A member that is too old to send these must still be recognized; see MinimumLevel.
    links = links == null ? Map.of() : Map.copyOf(links);
    gaveWay = Objects.requireNonNullElse(gaveWay, "");
    archiveFault = Objects.requireNonNullElse(archiveFault, "");
    lateVoters = lateVoters == null ? Set.of() : Set.copyOf(lateVoters);
  }

  /** Creates a report with only what the member's own sensors measure. */
  public MemberHealth(
      long appliedIndex,
      boolean working,
      String stall,
      String slowness,
      long logWaitMillis,
      Map<String, Integer> lateResponses,
      Map<String, LinkState> links,
      String gaveWay,
      long snapshotStalledMillis,
      String archiveFault,
      long slowApplyMillis) {
    this(
        appliedIndex,
        working,
        stall,
        slowness,
        logWaitMillis,
        lateResponses,
        links,
        gaveWay,
        snapshotStalledMillis,
        archiveFault,
        slowApplyMillis,
        Set.of(),
        false);
  }

  public MemberHealth withArchiveFault(String fault) {
    return with(fault, lateVoters, draining);
  }

  public MemberHealth withLateVoters(Set<String> voters) {
    return with(archiveFault, voters, draining);
  }

  public MemberHealth withDraining(boolean drains) {
    return with(archiveFault, lateVoters, drains);
  }

  private MemberHealth with(String fault, Set<String> late, boolean drains) {
    return new MemberHealth(
        appliedIndex,
        working,
        stall,
        slowness,
        logWaitMillis,
        lateResponses,
        links,
        gaveWay,
        snapshotStalledMillis,
        fault,
        slowApplyMillis,
        late,
        drains);
  }

  public boolean stalled() {
    return !stall.isEmpty();
  }

  public boolean slow() {
    return !slowness.isEmpty();
  }

  /** Returns whether its requests to a peer are known to get responses, whatever their size. */
  public boolean reaches(NodeName peer) {
    return links.get(peer.value()) == LinkState.WORKS;
  }

  /** Returns whether its requests to a peer are known to fail, at least the large ones. */
  public boolean cannotReach(NodeName peer) {
    return links.containsKey(peer.value()) && !reaches(peer);
  }

  /** Returns whether leadership may be handed to this member. */
  public boolean fitToLead() {
    return working && !slow() && soundNetwork();
  }

  /** Returns whether it has neither given way recently, nor loses large packets on most links. */
  public boolean soundNetwork() {
    return gaveWay.isEmpty() && count(LinkState.LOSES_LARGE_PACKETS) <= count(LinkState.WORKS);
  }

  private int count(LinkState state) {
    return Collections.frequency(links.values(), state);
  }
}
