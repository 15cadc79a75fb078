package io.tidemark.tools.cluster.change;

import java.util.List;

/** What the operator does. */
enum Change {
  ADD,
  ADD_LISTENER,
  /** The bystander is a listener that the same leader has added. */
  ADD_BESIDE_LISTENER,
  PROMOTE,
  REMOVE,
  REMOVE_LEADER,
  REPLACE_LEADER,
  REPLACE_DEAD,
  REJOIN,
  MOVE,
  /** The list has a new node instead of the leader. */
  RECONCILE;

  /** One change of Raft's configuration: a joint entry, and then a final one. */
  enum Part {
    JOIN,
    PROMOTION,
    LEAVE
  }

  List<Part> parts() {
    return switch (this) {
      case ADD, ADD_LISTENER, ADD_BESIDE_LISTENER -> List.of(Part.JOIN);
      case PROMOTE -> List.of(Part.PROMOTION);
      case REMOVE, REMOVE_LEADER -> List.of(Part.LEAVE);
      case REPLACE_LEADER, REPLACE_DEAD, RECONCILE -> List.of(Part.JOIN, Part.LEAVE);
      case REJOIN, MOVE -> List.of(Part.LEAVE, Part.JOIN);
    };
  }

  /** Returns the numbers of voters that the change starts from. */
  List<Integer> sizes() {
    return switch (this) {
      case REMOVE -> List.of(2, 3, 4, 5);
      case REMOVE_LEADER -> List.of(2, 4);
      default -> lacksAVoter() ? List.of(3, 5) : List.of(1, 3, 5);
    };
  }

  /** Returns whether the member that leaves is down from the start. */
  boolean lacksAVoter() {
    return this == REPLACE_DEAD || this == REJOIN || this == MOVE;
  }

  /** Returns whether the change can finish while one more voter is down. */
  boolean toleratesALoss(int voters) {
    return voters >= 4 || (voters == 3 && this != REMOVE && !lacksAVoter());
  }
}
