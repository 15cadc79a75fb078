package io.tidemark.core.fault;

/** Halts this node. Requests in flight are abandoned, and no ID is issued after the call. */
@FunctionalInterface
public interface FaultHandler {

  /** Halts the node, and in production never returns. Thread-safe; the first call wins. */
  void halt(Fault fault);
}
