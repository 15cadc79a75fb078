package io.tidemark.core.line;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IdRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The recent history of a line: its latest ranges, their holders, and how far they were used. */
public final class RangeHistory {

  /**
   * How many of a line's latest ranges are kept. A {@code monotonic} line has a {@link LastRange}.
   */
  public static final int RANGES_KEPT_MAX = 256;

  private RangeHistory() {}

  /**
   * Records a range, replacing the oldest if there are too many. Returns how many are kept.
   *
   * @param alone whether it replaces all others
   */
  static int record(
      Transition transition,
      Envelope envelope,
      LineKey key,
      LineRecord line,
      IdRange range,
      boolean alone) {
    int kept = line.rangesKept();
    // When the state is nearly full, a line's history doesn't grow.
    boolean full = kept >= RANGES_KEPT_MAX || (kept > 0 && transition.isNearlyFull());
    kept = keepLatest(transition, key, kept, alone ? 0 : full ? kept - 1 : kept);
    transition.put(
        RangeRecord.TABLE,
        new RangeKey(key, range.first()),
        new RangeRecord(
            range.end(),
            envelope.incarnation(),
            transition.replicatedTimeMillis(),
            RangeRecord.OPEN));
    return kept + 1;
  }

  /** Deletes the oldest of a line's ranges, and returns how many are left. */
  static int keepLatest(Transition transition, LineKey key, int kept, int latest) {
    for (int left = kept; left > latest; left--) {
      Map.Entry<RangeKey, RangeRecord> oldest =
          firstRange(transition.view().table(RangeRecord.TABLE), key);
      transition.delete(RangeRecord.TABLE, oldest.getKey(), oldest.getValue());
    }
    return latest;
  }

  public static Outcome seal(
      Transition transition, Envelope envelope, LineCommand.SealRange command) {
    if (command.namespaceNumber() < 1 || command.first() < 0) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND, "no range can start at %d".formatted(command.first()));
    }
    LineKey line = new LineKey(envelope.tenant(), command.namespaceNumber(), command.label());
    RangeKey key = new RangeKey(line, command.first());
    ReadableTable<RangeKey, RangeRecord> ranges = transition.view().table(RangeRecord.TABLE);
    RangeRecord range = ranges.get(key);
    if (range == null || !range.incarnation().equals(envelope.incarnation())) {
      return Rejected.of(
          RejectionReason.NOT_OWNER,
          "no range from %d of incarnation %s is on record"
              .formatted(command.first(), envelope.incarnation()));
    }
    if (command.usedEnd() < command.first() || command.usedEnd() > range.end()) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "issuing can't have ended at %d in [%d, %d)"
              .formatted(command.usedEnd(), command.first(), range.end()));
    }
    long sealedEnd =
        range.sealedEnd() == RangeRecord.OPEN
            ? command.usedEnd()
            : Math.min(range.sealedEnd(), command.usedEnd());
    transition.put(
        RangeRecord.TABLE,
        key,
        new RangeRecord(range.end(), range.incarnation(), range.reservedMillis(), sealedEnd));
    return new LineOutcome.RangeSealed();
  }

  /**
   * Throws if a range is recorded at or after the mark, which means that the mark went backward.
   */
  static void requireNothingFrom(View view, LineKey line, long mark) {
    view.table(RangeRecord.TABLE)
        .scan(
            new RangeKey(line, mark),
            (key, range) -> {
              if (key.line().equals(line)) {
                throw new BrokenInvariantException(
                    "the high-water mark of %s stands at %d, but a range from %d is on record"
                        .formatted(line, mark, key.first()));
              }
              return false;
            });
  }

  /** Returns whether any range of the line is recorded. */
  static boolean isKept(View view, LineKey line) {
    boolean[] found = new boolean[1];
    view.table(RangeRecord.TABLE)
        .scan(
            new RangeKey(line, 0),
            (key, range) -> {
              found[0] = key.line().equals(line);
              return false;
            });
    return found[0];
  }

  private static Map.Entry<RangeKey, RangeRecord> firstRange(
      ReadableTable<RangeKey, RangeRecord> ranges, LineKey line) {
    List<Map.Entry<RangeKey, RangeRecord>> found = new ArrayList<>(1);
    ranges.scanGroup(
        new RangeKey(line, 0),
        key -> key.line().equals(line),
        (key, range) -> {
          found.add(Map.entry(key, range));
          return false;
        });
    if (found.isEmpty()) {
      throw new BrokenInvariantException("the ranges that %s counts are missing".formatted(line));
    }
    return found.getFirst();
  }
}
