package io.tidemark.core.line;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.layout.TimestampLayout;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides the reservations of the kind {@code timestamp}, which has one line for each namespace.
 *
 * <ol>
 *   <li>A range begins at or above the mark, so no clock affects uniqueness or order.
 *   <li>It ends at most {@link WindowCommand#WINDOW_AHEAD_MILLIS_MAX} after replicated time, as a
 *       window does. So the floor of a restore lies above every range of the lost cluster, also in
 *       namespaces that the backup lacks.
 *   <li>Values that time has passed over leave no gap record.
 * </ol>
 */
public final class TimestampRules {

  private TimestampRules() {}

  public static Outcome reserve(
      Transition transition, Envelope envelope, LineCommand.ReserveTimestamps command) {
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), command.namespace());
    if (namespace == null || !namespace.issuesAs(command.generation())) {
      return Objects.requireNonNull(
          NamespaceRules.outdated(namespace, command.namespace(), command.generation()));
    }
    Rejected malformed = malformed(namespace, command);
    if (malformed != null) {
      return malformed;
    }
    LineKey key = keyOf(namespace);
    LineRecord stored = LineRules.stored(transition, key, namespace);
    if (stored == null && !transition.hasHeadroom()) {
      return NamespaceRules.full();
    }
    LineRecord line =
        stored != null
            ? stored
            : new LineRecord(0, 0, 0, 0, IncarnationNumber.NONE, TimeWindow.EMPTY);
    long now = transition.replicatedTimeMillis();
    long earliestMillis = Math.max(now, transition.cluster().floor().timeMillis());
    long first =
        Math.max(
            Math.max(line.highWaterMark(), command.stamp()),
            TimestampLayout.start(earliestMillis, command.stamp()));
    long limit = TimestampLayout.first(now + WindowCommand.WINDOW_AHEAD_MILLIS_MAX);
    long wantedEnd = TimestampLayout.first(command.endMillis());
    if (now == 0 || first > limit - command.count() || wantedEnd > limit) {
      return tooFarAhead(transition, namespace, Math.max(first, wantedEnd));
    }
    IdRange range = new IdRange(first, Math.max(first + command.count(), wantedEnd), 1);
    LineRecord raised =
        new LineRecord(
            range.end(),
            line.reservedTotal() + range.count(),
            0,
            0,
            IncarnationNumber.NONE,
            TimeWindow.EMPTY,
            "",
            UseSamples.NONE,
            LastRange.of(transition, envelope, command.route(), range),
            PendingSummary.NONE);
    if (stored == null) {
      transition.put(LineRecord.TABLE, key, line);
    }
    LineRules.raiseMark(transition, key, line, raised, namespace);
    NamespaceRules.markReserved(transition, namespace);
    return new LineOutcome.RangeReserved(
        namespace.number(),
        PeriodLabel.NONE,
        range,
        namespace.generation(),
        TimeWindow.EMPTY,
        DocumentDetails.NONE);
  }

  /** Returns the lowest value that a reservation may still get. No clock is involved. */
  public static long unreserved(View view, NamespaceRecord namespace) {
    LineRecord line = view.table(LineRecord.TABLE).get(keyOf(namespace));
    return Math.max(
        line == null ? 0 : line.highWaterMark(),
        TimestampLayout.first(view.cluster().floor().timeMillis()));
  }

  private static LineKey keyOf(NamespaceRecord namespace) {
    return new LineKey(namespace.tenant(), namespace.number(), PeriodLabel.NONE);
  }

  private static @Nullable Rejected malformed(
      NamespaceRecord namespace, LineCommand.ReserveTimestamps command) {
    if (namespace.rule().kind() != Kind.TIMESTAMP) {
      return Rejected.of(
          RejectionReason.WRONG_KIND,
          "namespace %s is not of kind timestamp".formatted(namespace.name()));
    }
    if (command.count() < 1
        || command.count() > SequenceRule.RANGE_SIZE_MAX
        || command.stamp() < 0
        || command.endMillis() < 0) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "a time is negative, or the count %d is not within 1..%d"
              .formatted(command.count(), SequenceRule.RANGE_SIZE_MAX));
    }
    return null;
  }

  private static Rejected tooFarAhead(
      Transition transition, NamespaceRecord namespace, long timestamp) {
    long now = transition.replicatedTimeMillis();
    long floorMillis = transition.cluster().floor().timeMillis();
    long aheadMillis = WindowCommand.WINDOW_AHEAD_MILLIS_MAX;
    String detail;
    if (now == 0) {
      detail =
          "replicated time is not known before a majority of the voters has reported its clock";
    } else if (floorMillis >= now + aheadMillis) {
      detail =
          "this cluster was restored from a backup, and timestamps up to %s may have been issued before; it issues them again after %s, and replicated time is %s"
              .formatted(at(floorMillis), at(floorMillis - aheadMillis), at(now));
    } else {
      detail =
          "the timestamps of namespace %s would reach %s, which is not within the %d s after replicated time %s; check the time synchronisation of the nodes"
              .formatted(
                  namespace.name(),
                  at(TimestampLayout.millis(timestamp)),
                  aheadMillis / 1_000,
                  at(now));
    }
    return Rejected.of(RejectionReason.CLOCK_OUT_OF_BOUNDS, detail);
  }

  private static Instant at(long millis) {
    return Instant.ofEpochMilli(millis);
  }
}
