package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.time.TimeOutcome;

/** One sample of each type that concerns steps of replicated time. */
final class TimeSamples {

  static final TimeStepRecord STEP = new TimeStepRecord(3_600_000, 1_900_000_000_003L, true);
  static final Command LIMIT = new TimeCommand.SetStepLimit(3_600_000);
  static final Command ACCEPT = new TimeCommand.AcceptStep(1_900_000_000_004L);
  static final Outcome OUTCOME = new TimeOutcome.TimeRunning(1_900_000_000_005L, 3_600_000);

  private TimeSamples() {}
}
