package io.tidemark.node.config;

import java.util.Locale;

/** The operator's statement that changed Raft addresses are intended. */
public enum Move {
  /** Nothing moves, so a changed address is refused as a mistake. */
  NONE,
  /** This node has a new address, and the others keep theirs. */
  NODE,
  /** Every node has a new address. */
  CLUSTER;

  /**
   * Parses the setting.
   *
   * @throws IllegalArgumentException for any other text
   */
  static Move parse(String text) {
    for (Move move : values()) {
      if (move.toString().equals(text)) {
        return move;
      }
    }
    throw new IllegalArgumentException("'%s' is not node, cluster or none".formatted(text));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
