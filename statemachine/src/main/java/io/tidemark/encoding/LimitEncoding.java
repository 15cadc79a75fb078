package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.versioned;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.limit.LimitCommand.SetLimits;
import io.tidemark.core.limit.LimitOutcome.LimitsSet;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.SecondSpellings;

/** Encodes the limits of the history, and their command and outcome. */
final class LimitEncoding {

  private static final Codec<HistoryLimits> RECORD =
      versioned(f ->
          new HistoryLimits(
              f.number(HistoryLimits::documents),
              f.number(HistoryLimits::transactions),
              f.number(HistoryLimits::idempotencyRecords)));

  static final TableEncoding<OneRow, HistoryLimits> LIMITS =
      new TableEncoding<>(HistoryLimits.TABLE, RowKeys.ONE_ROW, RECORD);

  static final TableEncoding<OneRow, SecondSpellings> SPELLINGS =
      new TableEncoding<>(
          SecondSpellings.TABLE, RowKeys.ONE_ROW, versioned(_ -> new SecondSpellings()));

  private LimitEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "limits_set",
        SetLimits.class,
        f ->
            new SetLimits(
                f.number(SetLimits::documents),
                f.number(SetLimits::transactions),
                f.number(SetLimits::idempotencyRecords),
                f.optional(Codec.FLAG, SetLimits::secondSpellings, false)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "limits_set", LimitsSet.class, f -> new LimitsSet(f.field(RECORD, LimitsSet::limits)));
  }
}
