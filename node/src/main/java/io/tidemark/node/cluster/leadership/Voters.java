package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import java.util.Collection;
import java.util.Set;

/**
 * The voters of Raft's configuration.
 *
 * @param previous empty unless the voters are being changed
 */
public record Voters(Set<NodeName> current, Set<NodeName> previous) {

  public Voters {
    current = Set.copyOf(current);
    previous = Set.copyOf(previous);
  }

  boolean areChanging() {
    return !previous.isEmpty();
  }

  /** Returns whether these distinct members are a majority; during a change, of both sets. */
  public boolean isMajority(Collection<NodeName> members) {
    return isMajorityOf(current, members) && (!areChanging() || isMajorityOf(previous, members));
  }

  private static boolean isMajorityOf(Set<NodeName> voters, Collection<NodeName> members) {
    int among = 0;
    for (NodeName member : members) {
      among += voters.contains(member) ? 1 : 0;
    }
    return among > voters.size() / 2;
  }
}
