package io.tidemark.core.time;

import io.tidemark.core.command.Outcome;

/** Outcomes of a {@link TimeCommand}. */
public sealed interface TimeOutcome extends Outcome {

  /** No step is held, and this time and limit are in effect. */
  record TimeRunning(long replicatedMillis, long limitMillis) implements TimeOutcome {}
}
