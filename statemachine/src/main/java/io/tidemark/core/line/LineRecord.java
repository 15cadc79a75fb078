package io.tidemark.core.line;

import io.tidemark.core.command.Envelope;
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
 * @param lastRange what it last reserved while it was {@code monotonic}
 * @param summary its use in the minute of that range
 */
public record LineRecord(
    long highWaterMark,
    long reservedTotal,
    int rangesKept,
    long raiseNonce,
    IncarnationNumber raiseIncarnation,
    TimeWindow period,
    String lastDay,
    UseSamples samples,
    LastRange lastRange,
    PendingSummary summary) {

  /** Where these records are stored. */
  public static final TableId<LineKey, LineRecord> TABLE = new TableId<>("lines", 2);

  /** A line without a last date, and without a record of its use. */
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
        UseSamples.NONE,
        LastRange.NONE,
        PendingSummary.NONE);
  }

  /**
   * Returns whether the leader of a term may hold values below the mark. Any other move of the mark
   * ends its range. Below {@link FeatureLevel#DIRECT_INCREMENTS}, no line shows that.
   */
  public boolean showsRangeOf(long term) {
    return lastRange.leaderTerm() == term && term > 0 && lastRange.end() == highWaterMark;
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
        samples,
        lastRange,
        summary);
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
        samples,
        lastRange,
        summary);
  }

  /** Returns a copy whose mark has skipped values. */
  public LineRecord withMark(long mark) {
    return withMark(mark, reservedTotal);
  }

  LineRecord withMark(long mark, long total) {
    return new LineRecord(
        mark,
        total,
        rangesKept,
        raiseNonce,
        raiseIncarnation,
        period,
        lastDay,
        samples,
        lastRange,
        summary);
  }

  LineRecord raisedBy(Envelope envelope, long mark) {
    return new LineRecord(
        mark,
        reservedTotal,
        rangesKept,
        envelope.nonce(),
        envelope.incarnation(),
        period,
        lastDay,
        samples,
        lastRange,
        summary);
  }

  public LineRecord withSummary(PendingSummary next) {
    return new LineRecord(
        highWaterMark,
        reservedTotal,
        rangesKept,
        raiseNonce,
        raiseIncarnation,
        period,
        lastDay,
        samples,
        lastRange,
        next);
  }
}
