package io.tidemark.core.line;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.TimeWindow;

/**
 * The stored state of a number line.
 *
 * @param highWaterMark the first value that has never been reserved; it only increases
 * @param reservedTotal how many values were ever reserved, excluding those skipped by raises
 * @param rangesKept how many range records of the line are stored
 * @param raiseNonce the nonce of the last raise by an operator, to recognize its retry
 * @param raiseIncarnation the incarnation that proposed that raise, because nonces are unique only
 *     per incarnation; {@link IncarnationNumber#NONE} if there was none
 * @param period when values may be reserved, as stated by the line's first proposer; {@link
 *     TimeWindow#EMPTY} for a line that never resets
 * @param lastDay the latest date of its documents while the rule is chronological; else empty
 * @param samples its recent use, if it is {@code monotonic}
 */
public record LineRecord(
    long highWaterMark,
    long reservedTotal,
    int rangesKept,
    long raiseNonce,
    IncarnationNumber raiseIncarnation,
    TimeWindow period,
    String lastDay,
    UseSamples samples) {

  /** Where these records are stored. */
  public static final TableId<LineKey, LineRecord> TABLE = new TableId<>("lines", 2);

  /** A line without a last date. */
  public LineRecord(
      long highWaterMark,
      long reservedTotal,
      int rangesKept,
      long raiseNonce,
      IncarnationNumber raiseIncarnation,
      TimeWindow period) {
    this(
        highWaterMark,
        reservedTotal,
        rangesKept,
        raiseNonce,
        raiseIncarnation,
        period,
        "",
        UseSamples.NONE);
  }

  LineRecord withRangesKept(int count) {
    return new LineRecord(
        highWaterMark,
        reservedTotal,
        count,
        raiseNonce,
        raiseIncarnation,
        period,
        lastDay,
        samples);
  }

  public LineRecord withLastDay(String day) {
    return new LineRecord(
        highWaterMark,
        reservedTotal,
        rangesKept,
        raiseNonce,
        raiseIncarnation,
        period,
        day,
        samples);
  }

  /** Returns a copy whose mark has skipped values. */
  public LineRecord withMark(long mark) {
    return new LineRecord(
        mark, reservedTotal, rangesKept, raiseNonce, raiseIncarnation, period, lastDay, samples);
  }
}
