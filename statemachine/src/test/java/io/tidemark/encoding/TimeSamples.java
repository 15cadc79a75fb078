package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.state.ClockLeadRecord;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.time.TimeOutcome;
import io.tidemark.core.value.NodeName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One sample of each type that concerns steps of replicated time. */
final class TimeSamples {

  static final TimeStepRecord STEP =
      new TimeStepRecord(3_600_000, 1_900_000_000_003L, true, false, new TreeMap<>());
  static final TimeStepRecord LEADS =
      new TimeStepRecord(
          3_600_000,
          1_900_000_000_003L,
          false,
          true,
          new TreeMap<>(
              Map.of(
                  new NodeName("n2"),
                  new ClockLeadRecord(1_900_000_000_003L, 1_800_000_000_001L, 7_200_000))));
  static final Entry LEADING =
      new Entry(
          List.of(Samples.envelope(1, new IncarnationCommand.ReportClock())), Map.of(), 7_200_000);
  static final Command LIMIT = new TimeCommand.SetStepLimit(3_600_000);
  static final Command ACCEPT = new TimeCommand.AcceptStep(1_900_000_000_004L);
  static final Outcome OUTCOME = new TimeOutcome.TimeRunning(1_900_000_000_005L, 3_600_000);

  private TimeSamples() {}
}
