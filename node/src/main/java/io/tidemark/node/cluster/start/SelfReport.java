package io.tidemark.node.cluster.start;

import io.tidemark.node.cluster.peer.TrafficCounts;
import io.tidemark.node.cluster.peer.Vitals;
import org.jspecify.annotations.Nullable;

/** The status that a node reports to its peers. Implementations are thread-safe and don't block. */
public interface SelfReport {

  /** Returns the Tidemark version. */
  String version();

  /** Returns why this node can't issue IDs, or an empty string if it can. */
  String notReadyReason();

  /** Returns the node's wall clock as Unix time. */
  long clockMillis();

  /** Returns the node's drain state and resource usage. */
  Vitals vitals();

  /** Returns whether the node is drained or stopping. */
  default boolean isDraining() {
    return vitals().draining();
  }

  /** Returns what the node has issued, or null while it is starting. */
  default @Nullable TrafficCounts traffic() {
    return null;
  }
}
