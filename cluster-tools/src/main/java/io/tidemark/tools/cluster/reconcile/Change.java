package io.tidemark.tools.cluster.reconcile;

/**
 * One step towards a {@link WantedVoters}.
 *
 * @param address the node's Raft address
 */
public record Change(Change.Action action, String node, String address) {

  /** What happens to the node. */
  public enum Action {
    ADD,
    PROMOTE,
    /** Removes a member that lost its data, so that it can be added as a new one. */
    REMOVE_EMPTY,
    TRANSFER_LEADER,
    REMOVE
  }

  /** Describes the change, as an imperative. */
  public String text() {
    return switch (action) {
      case ADD -> "add %s at %s".formatted(node, address);
      case PROMOTE -> "promote " + node;
      case REMOVE_EMPTY -> "remove %s, which lost its data, to add it again".formatted(node);
      case TRANSFER_LEADER -> "transfer leadership to " + node;
      case REMOVE -> "remove " + node;
    };
  }
}
