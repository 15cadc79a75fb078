package io.tidemark.node.cluster.exchange;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Allows a node that is not a member to start Raft in order to join the cluster.
 *
 * <p>The leader sends this to a node with an empty directory, after verifying that the committed
 * configuration does not contain the node. A node that lost its disk must not run Raft earlier,
 * because it would vote and acknowledge entries without remembering its earlier state.
 */
public final class Admit {

  private Admit() {}

  /**
   * @param clusterId the leader's cluster
   * @param node the node to admit
   * @param members names and addresses of the members
   * @param listeners the non-voting members
   * @param membersIndex the log index of the configuration that does not contain the node
   * @param listener whether the node joins as a non-voting member
   * @param term the leader's term
   */
  public record Request(
      String clusterId,
      String node,
      SortedMap<String, String> members,
      SortedSet<String> listeners,
      long membersIndex,
      boolean listener,
      long term) {

    public Request {
      members = new TreeMap<>(members);
      listeners = new TreeSet<>(listeners);
    }
  }

  /**
   * @param admitted whether the node has durably recorded its admission
   * @param detail the reason for a refusal; otherwise empty
   */
  public record Response(boolean admitted, String detail) {}
}
