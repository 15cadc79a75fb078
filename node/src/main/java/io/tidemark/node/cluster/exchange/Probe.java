package io.tidemark.node.cluster.exchange;

import io.tidemark.core.access.RootKey;
import io.tidemark.node.cluster.peer.MemberHealth;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Requests the receiver's identity, and the progress that it has observed for the sender. */
public final class Probe {

  private Probe() {}

  /**
   * Sent during formation, and by a starting node that validates its disk before it votes.
   *
   * @param node the sender
   * @param brief whether the response may omit the members, so that it fits in one packet
   * @param padding ignored; makes the request fill a packet
   * @param seen the sender's latest sighting of the receiver, which halts if its disk is behind it
   * @param others the sender's sightings of all members by name, if the request may be large
   */
  public record Request(
      String node,
      boolean brief,
      @Nullable String padding,
      @Nullable Sighting seen,
      @Nullable SortedMap<String, Sighting> others) {

    public Request(String node) {
      this(node, false, null, null, null);
    }
  }

  /**
   * What the responder has durably recorded.
   *
   * @param node its name
   * @param phase its formation phase
   * @param clusterId the cluster that it is prepared for, belongs to or is configured to join; null
   *     if there is none
   * @param peers names and addresses of the members, as configured or recorded
   * @param listeners the non-voting members
   * @param membersIndex the log index of that configuration; -1 for a configured peer list, and
   *     while the sender's removal is unfinished
   * @param seen the progress that it has observed for the sender
   * @param skips the log entries that it skips; null from a version that can't skip entries
   * @param rootKey the root key for a cluster that it founds, as {@link RootKey#text}; null for
   *     none
   * @param masterKeys the ids of its master keys, the primary first
   * @param health null until Raft runs, and from a version that doesn't report it
   * @param sightings its latest sighting of each member by name; of itself only while it runs Raft
   */
  public record Response(
      String node,
      Phase phase,
      @Nullable String clusterId,
      SortedMap<String, String> peers,
      SortedSet<String> listeners,
      long membersIndex,
      ObservedProgress seen,
      @Nullable Skips skips,
      @Nullable String rootKey,
      List<String> masterKeys,
      @Nullable MemberHealth health,
      SortedMap<String, Sighting> sightings) {

    public Response {
      peers = new TreeMap<>(peers);
      listeners = new TreeSet<>(listeners);
      // A version without encryption doesn't send the field.
      masterKeys = masterKeys == null ? List.of() : List.copyOf(masterKeys);
      // Release 1.4.0 doesn't send the field.
      sightings = sightings == null ? new TreeMap<>() : new TreeMap<>(sightings);
    }

    /** Returns a copy whose members don't count as later than any that the sender knows. */
    public Response withoutMembersIndex() {
      return new Response(
          node,
          phase,
          clusterId,
          peers,
          listeners,
          -1,
          seen,
          skips,
          rootKey,
          masterKeys,
          health,
          sightings);
    }

    /** Returns a copy with only the responder's identity, its health and what it has observed. */
    public Response brief() {
      SortedMap<String, Sighting> own = new TreeMap<>(sightings);
      own.keySet().retainAll(List.of(node));
      return new Response(
          node,
          phase,
          clusterId,
          new TreeMap<>(),
          new TreeSet<>(),
          membersIndex,
          seen,
          null,
          null,
          List.of(),
          health,
          own);
    }
  }

  /**
   * Log entries that could not be applied, each as {@code TERM:INDEX}.
   *
   * @param offered the entry that failed on this node and is skipped once all members offer it;
   *     null if there is none
   * @param agreed the entries that all members have agreed to skip
   */
  public record Skips(@Nullable String offered, List<String> agreed) {

    /** No skipped entries. */
    public static final Skips NONE = new Skips(null, List.of());

    public Skips {
      agreed = List.copyOf(agreed);
    }
  }

  /** A node's phase in forming or joining a cluster. */
  public enum Phase {
    /** The process is up, but has not read its directory yet. */
    STARTING,
    /** Nothing is recorded. */
    EMPTY,
    /** Nothing is recorded, and the node is configured to join a cluster. */
    APPLICANT,
    /** The leader has admitted the node, but it is not a member yet. */
    JOINING,
    /** A cluster is being formed; the node has never run Raft. */
    PREPARED,
    /** A backup was restored here for a new cluster; the node has never run Raft. */
    RESTORED,
    /** A member of a cluster. */
    FORMED
  }

  /**
   * The latest progress of one node as observed by another. The node's own disk must not be behind
   * it.
   *
   * @param incarnation the node's current incarnation number; 0 if none was observed
   * @param processNonce the nonce of that incarnation; empty if none was observed
   * @param heldIndex the highest committed log index that the node has acknowledged as stored; -1
   *     if none was observed
   */
  public record ObservedProgress(long incarnation, String processNonce, long heldIndex) {

    /** Nothing was observed. */
    public static final ObservedProgress NOTHING = new ObservedProgress(0, "", -1);

    /** Returns the later incarnation and the higher index of the two. */
    public ObservedProgress merge(ObservedProgress other) {
      ObservedProgress newer = other.incarnation > incarnation ? other : this;
      return new ObservedProgress(
          newer.incarnation, newer.processNonce, Math.max(heldIndex, other.heldIndex));
    }
  }
}
