package io.tidemark.http.edge;

import io.netty.util.AsciiString;
import io.tidemark.node.NodeServices;
import io.tidemark.node.operate.ClusterObservation.Check;

/** Reports whether the responding node leads, so that clients can save a forwarded call. */
public final class LeaderHeader {

  public static final AsciiString NAME = AsciiString.cached("Tidemark-Leader");

  private LeaderHeader() {}

  /** Returns whether a member considers itself the leader. Never blocks. */
  public static boolean leads(NodeServices node) {
    for (Check check : node.health().checks()) {
      if (check.name().equals("leader")) {
        return check.detail().equals(node.self().value());
      }
    }
    return false;
  }
}
