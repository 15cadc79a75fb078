package io.tidemark.node.cluster.leadership;

import java.util.concurrent.CompletableFuture;

/** Is told when an operator drains or resumes this member. Never blocks. */
public interface DrainListener {

  /** Completes once another member is known to lead, and at once if this one doesn't. */
  CompletableFuture<Void> drained();

  void resumed();
}
