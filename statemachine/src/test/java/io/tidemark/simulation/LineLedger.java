package io.tidemark.simulation;

import io.tidemark.core.command.ProposalId;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks number lines: what was reserved, sealed, raised, issued and received. */
final class LineLedger {

  private static final class Reserved {
    private final IdRange range;
    private final IncarnationNumber holder;
    private final BitSet issued = new BitSet();
    private long sealedEnd = Long.MAX_VALUE;

    Reserved(IdRange range, IncarnationNumber holder) {
      this.range = range;
      this.holder = holder;
    }
  }

  private record Increment(ProposalId proposal, IdRange range) {}

  private static final class Line {
    private final TreeMap<Long, Reserved> reserved = new TreeMap<>();
    private long mark;
    private @Nullable Increment lastIncrement;
    private long receivedMax = -1;
    private TimeWindow period = TimeWindow.EMPTY;
  }

  private final Map<LineKey, Line> lines = new HashMap<>();

  void reserved(LineKey key, IdRange range, IncarnationNumber holder) {
    Line line = line(key);
    Map.Entry<Long, Reserved> before = line.reserved.lowerEntry(range.end());
    if (before != null && before.getValue().range.end() > range.first()) {
      throw new InvariantViolation(
          Invariant.RANGES_DISJOINT,
          "%s was reserved on %s, overlapping %s".formatted(range, key, before.getValue().range));
    }
    rise(key, line, range.first());
    rise(key, line, range.end());
    line.reserved.put(range.first(), new Reserved(range, holder));
  }

  /**
   * Records a direct increment. Returns whether it repeats the line's last one, which is the only
   * way to get the same values twice.
   */
  boolean incremented(LineKey key, IdRange range, ProposalId proposal) {
    Increment increment = new Increment(proposal, range);
    if (increment.equals(line(key).lastIncrement)) {
      return true;
    }
    reserved(key, range, proposal.incarnation());
    line(key).lastIncrement = increment;
    return false;
  }

  /**
   * Records the period bounds that a reservation was granted with.
   *
   * @param lateMillis how long after the period's end this reservation is allowed
   */
  void periodIs(LineKey key, TimeWindow period, long replicatedTimeMillis, long lateMillis) {
    Line line = line(key);
    if (line.period.equals(TimeWindow.EMPTY)) {
      line.period = period;
    }
    boolean open =
        period.endMillis() + lateMillis > replicatedTimeMillis
            && period.startMillis() <= replicatedTimeMillis + LineCommand.PERIOD_AHEAD_MILLIS_MAX;
    if (!open || !line.period.equals(period)) {
      throw new InvariantViolation(
          Invariant.PERIOD_KEPT,
          "%s was reserved at %d for %s, its period is %s"
              .formatted(key, replicatedTimeMillis, period, line.period));
    }
  }

  /** Records an acknowledged raise. Nothing below its target may be reserved afterwards. */
  void raised(TenantId tenant, LineCommand.RaiseHighWaterMark command, SimulatedStore after) {
    NamespaceRecord namespace =
        after.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, command.namespace()));
    if (namespace == null) {
      throw new InvariantViolation(Invariant.MARK_ONLY_RISES, "raised without a namespace");
    }
    LineKey key = new LineKey(tenant, namespace.number(), command.label());
    LineRecord stored = after.table(LineRecord.TABLE).get(key);
    if (stored == null || stored.highWaterMark() < command.to()) {
      throw new InvariantViolation(
          Invariant.MARK_ONLY_RISES, "%s succeeded, but the line is %s".formatted(command, stored));
    }
    Line line = line(key);
    line.mark = Math.max(line.mark, command.to());
  }

  void sealed(LineKey key, long first, long usedEnd) {
    Reserved range = line(key).reserved.get(first);
    if (range == null) {
      throw new InvariantViolation(
          Invariant.SEAL_TELLS_THE_TRUTH, "no range of %s starts at %d".formatted(key, first));
    }
    range.sealedEnd = Math.min(range.sealedEnd, usedEnd);
    int last = range.issued.length() - 1;
    if (last >= 0) {
      checkBeforeSeal(range, range.range.valueAt(last));
    }
  }

  void issued(IncarnationNumber by, LineKey key, long value) {
    Map.Entry<Long, Reserved> at = line(key).reserved.floorEntry(value);
    if (at == null
        || value >= at.getValue().range.end()
        || !at.getValue().holder.equals(by)
        || (value - at.getValue().range.first()) % at.getValue().range.step() != 0) {
      throw new InvariantViolation(
          Invariant.VALUE_INSIDE_OWN_RANGE,
          "incarnation %s issued %d of %s, which it had not reserved".formatted(by, value, key));
    }
    Reserved range = at.getValue();
    int offset = (int) ((value - range.range.first()) / range.range.step());
    if (range.issued.get(offset)) {
      throw new InvariantViolation(
          Invariant.VALUE_ISSUED_ONCE,
          "incarnation %s issued %d of %s again".formatted(by, value, key));
    }
    range.issued.set(offset);
    checkBeforeSeal(range, value);
  }

  long receivedMax(LineKey key) {
    return line(key).receivedMax;
  }

  void received(LineKey key, long value, long largestReceived) {
    if (value <= largestReceived) {
      throw new InvariantViolation(
          Invariant.MONOTONIC_IN_ORDER,
          "%d of %s was requested after %d had been received"
              .formatted(value, key, largestReceived));
    }
    Line line = line(key);
    line.receivedMax = Math.max(line.receivedMax, value);
  }

  private static void checkBeforeSeal(Reserved range, long value) {
    if (value >= range.sealedEnd) {
      throw new InvariantViolation(
          Invariant.SEAL_TELLS_THE_TRUTH,
          "%d was issued from %s, sealed at %d".formatted(value, range.range, range.sealedEnd));
    }
  }

  private static void rise(LineKey key, Line line, long mark) {
    if (mark < line.mark) {
      throw new InvariantViolation(
          Invariant.MARK_ONLY_RISES,
          "the mark of %s went back from %d to %d".formatted(key, line.mark, mark));
    }
    line.mark = mark;
  }

  private Line line(LineKey key) {
    return lines.computeIfAbsent(key, ignored -> new Line());
  }
}
