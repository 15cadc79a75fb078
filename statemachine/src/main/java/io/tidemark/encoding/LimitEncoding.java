package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.limit.LimitOutcome;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.OneRow;

/** Encodes the limits of the history, and their command and outcome. */
final class LimitEncoding {

  private static final int VERSION = 1;

  static final TableEncoding<OneRow, HistoryLimits> LIMITS =
      new TableEncoding<>(
          HistoryLimits.TABLE,
          (out, key) -> out.cluster(),
          IdempotencyEncoding::readOneRow,
          LimitEncoding::writeLimits,
          LimitEncoding::readLimits);

  private LimitEncoding() {}

  /** Begins the command's array and writes its items. */
  static void writeCommand(CborWriter out, LimitCommand.SetLimits command) {
    out.array(4)
        .text("limits_set")
        .number(command.documents())
        .number(command.transactions())
        .number(command.idempotencyRecords());
  }

  /** Reads the fields of the command. */
  static Command readCommand(CborReader in) {
    return new LimitCommand.SetLimits(in.number(), in.number(), in.number());
  }

  /** Begins the outcome's array and writes its items. */
  static void writeOutcome(CborWriter out, LimitOutcome.LimitsSet outcome) {
    out.array(2).text("limits_set").item(outcome.limits(), LimitEncoding::writeLimits);
  }

  /** Reads the fields of the outcome. */
  static Outcome readOutcome(CborReader in) {
    return new LimitOutcome.LimitsSet(readLimits(in));
  }

  private static void writeLimits(CborWriter out, HistoryLimits limits) {
    out.array(4)
        .number(VERSION)
        .number(limits.documents())
        .number(limits.transactions())
        .number(limits.idempotencyRecords())
        .end();
  }

  private static HistoryLimits readLimits(CborReader in) {
    in.open().version(VERSION);
    HistoryLimits limits = new HistoryLimits(in.number(), in.number(), in.number());
    in.close();
    return limits;
  }
}
