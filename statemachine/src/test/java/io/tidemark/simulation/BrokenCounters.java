package io.tidemark.simulation;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.line.LastRange;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;

/** Cores that lack a rule of direct increments; see {@link BrokenCore}. */
final class BrokenCounters {

  /** Takes any increment by the holder of a line's last range for a retry. */
  static final Decider IGNORES_NONCES =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof LineCommand.ReserveRange reserve) {
            LineKey key = BrokenCore.lineOf(tables, envelope, reserve);
            LineRecord line = key == null ? null : tables.table(LineRecord.TABLE).get(key);
            if (key != null && line != null && line.lastRange().nonce() != 0) {
              tables.table(LineRecord.TABLE).put(key, withNonce(line, envelope.nonce()));
            }
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  private BrokenCounters() {}

  private static LineRecord withNonce(LineRecord line, long nonce) {
    LastRange last = line.lastRange();
    return new LineRecord(
        line.highWaterMark(),
        line.reservedTotal(),
        line.rangesKept(),
        line.raiseNonce(),
        line.raiseIncarnation(),
        line.period(),
        line.lastDay(),
        line.samples(),
        new LastRange(
            last.first(), last.end(), last.incarnation(), last.reservedMillis(), 0, nonce),
        line.summary());
  }
}
