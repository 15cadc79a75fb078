package io.tidemark.core.value;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The members of the cluster.
 *
 * <ol>
 *   <li>No node is both a voter and a listener.
 *   <li>A removed member's last address is kept.
 * </ol>
 *
 * @param index the log index of the last configuration that changed the membership; -1 before the
 *     first. Each new leader repeats the configuration, which is not a change
 * @param voters form the quorum; their clocks determine replicated time
 * @param listeners follow the log and don't vote
 * @param addresses the peer addresses of all current and former members; empty if the cluster was
 *     formed by a version that didn't record them
 */
public record Membership(
    long index,
    SortedSet<NodeName> voters,
    SortedSet<NodeName> listeners,
    SortedMap<NodeName, String> addresses) {

  /** Before the first configuration. */
  public static final Membership NOTHING = ofVoters(Set.of());

  public Membership {
    voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
    listeners = Collections.unmodifiableSortedSet(new TreeSet<>(listeners));
    addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
    if (!Collections.disjoint(voters, listeners)) {
      throw new IllegalArgumentException(
          "%s vote and %s listen; a member can't do both".formatted(voters, listeners));
    }
  }

  /** Creates a configuration whose log index is not known yet. */
  public static Membership of(
      Set<NodeName> voters, Set<NodeName> listeners, Map<NodeName, String> addresses) {
    return new Membership(
        -1, new TreeSet<>(voters), new TreeSet<>(listeners), new TreeMap<>(addresses));
  }

  /** Creates a configuration without listeners and addresses. */
  public static Membership ofVoters(Set<NodeName> voters) {
    return of(voters, Set.of(), Map.of());
  }

  /** Returns whether a node is a voter or a listener. */
  public boolean contains(NodeName node) {
    return voters.contains(node) || listeners.contains(node);
  }

  /** Returns the membership from a log index on, keeping the addresses of former members. */
  public Membership followedBy(Membership next, long nextIndex) {
    SortedMap<NodeName, String> known = new TreeMap<>(addresses);
    known.putAll(next.addresses);
    if (next.voters.equals(voters) && next.listeners.equals(listeners) && known.equals(addresses)) {
      return this;
    }
    return new Membership(nextIndex, next.voters, next.listeners, known);
  }
}
