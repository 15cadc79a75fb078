package io.tidemark.node.issue.support;

import io.tidemark.core.line.LineKey;

/** Port: the parts of this node's applied state that generators read. Never blocks. */
public interface AppliedState {

  /** Returns replicated time in Unix milliseconds, or 0 if there is none yet. */
  long replicatedMillis();

  /**
   * Returns the high-water mark of a line, or 0 if the line has not started. Other nodes may have
   * applied a higher one.
   */
  long highWaterMark(LineKey line);

  /** Returns the feature level of the cluster. */
  int featureLevel();
}
