package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.versioned;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.state.ClockLeadRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.time.TimeCommand.AcceptStep;
import io.tidemark.core.time.TimeCommand.SetStepLimit;
import io.tidemark.core.time.TimeOutcome.TimeRunning;
import io.tidemark.core.value.NodeName;
import java.util.SortedMap;

/** Encodes the step limit of replicated time, and its commands and outcome. */
final class TimeEncoding {

  private static final Codec<SortedMap<NodeName, ClockLeadRecord>> LEADS =
      Codec.sortedMap(
          ValueEncoding.NODE,
          Codec.array(f ->
              new ClockLeadRecord(
                  f.number(ClockLeadRecord::clockMillis),
                  f.number(ClockLeadRecord::expectedMillis),
                  f.number(ClockLeadRecord::inheritedMillis))));

  private static final Codec<TimeStepRecord> RECORD =
      versioned(f ->
          new TimeStepRecord(
              f.number(TimeStepRecord::limitMillis),
              f.number(TimeStepRecord::heldMillis),
              f.flag(TimeStepRecord::restored),
              f.optional(Codec.FLAG, TimeStepRecord::chosen, false),
              f.optional(LEADS, TimeStepRecord::leads, TimeStepRecord.DEFAULT.leads())));

  static final TableEncoding<OneRow, TimeStepRecord> STEP =
      new TableEncoding<>(TimeStepRecord.TABLE, RowKeys.ONE_ROW, RECORD);

  private TimeEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "time_limit", SetStepLimit.class, f -> new SetStepLimit(f.number(SetStepLimit::millis)));
    union.add(
        "time_accept",
        AcceptStep.class,
        f -> new AcceptStep(f.number(AcceptStep::confirmedMillis)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "time_running",
        TimeRunning.class,
        f ->
            new TimeRunning(
                f.number(TimeRunning::replicatedMillis), f.number(TimeRunning::limitMillis)));
  }
}
