package io.tidemark.node.log;

import io.tidemark.core.state.View;
import java.util.function.Function;

/** Reads the replicated state as applied on this node. Thread-safe. */
public interface StateReader {

  /** Runs a query on a consistent view of the latest applied state. */
  <R> R read(Function<? super View, R> query);
}
