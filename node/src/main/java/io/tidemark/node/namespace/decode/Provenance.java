package io.tidemark.node.namespace.decode;

import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.line.LastRange;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Document;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.namespace.decode.Reading.Origin;
import io.tidemark.node.namespace.decode.Reading.Owner;
import io.tidemark.node.namespace.decode.Reading.Printed;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Looks up where IDs came from in this node's applied state, and records whether entries that are
 * not applied yet could change the result. Used by one thread, within one read of the state.
 */
final class Provenance {

  /**
   * How many unapplied registrations are plausible. A number further ahead is from another cluster.
   */
  private static final long INCARNATIONS_AHEAD_MAX = 64;

  private final View view;
  private final Ownership ownership;
  private boolean mayBeBehind;

  Provenance(Ownership ownership) {
    this.view = ownership.view();
    this.ownership = ownership;
  }

  /** Returns the lookup of owners. Owners and their states can change at any time. */
  Ownership ownership() {
    mayBeBehind = true;
    return ownership;
  }

  View view() {
    return view;
  }

  /** Returns whether something that was committed recently may change the result. */
  boolean mayBeBehind() {
    return mayBeBehind;
  }

  /** Returns the node of an incarnation. */
  Optional<NodeName> nodeOf(IncarnationNumber number) {
    IncarnationRecord known = view.table(IncarnationRecord.TABLE).get(number);
    long ahead = number.value() - view.cluster().nextIncarnation();
    mayBeBehind |= known == null && ahead >= 0 && ahead < INCARNATIONS_AHEAD_MAX;
    return Optional.ofNullable(known).map(IncarnationRecord::node);
  }

  /** Returns the document that has a value, or null. */
  @Nullable Document document(
      NamespaceRecord namespace, String series, PeriodLabel label, long value) {
    LineKey line = Lines.key(view, namespace, series, label);
    Document document = line == null ? null : Register.byValue(view, namespace, line, value);
    // A shared counter has the values of all series.
    return document != null && document.details().series().equals(series) ? document : null;
  }

  /**
   * Returns everything known about a value.
   *
   * @param printed the parsed ID that contained it
   * @param document the document that has this ID, if any
   */
  Reading reading(
      NamespaceRecord namespace,
      PeriodLabel label,
      long value,
      Optional<Printed> printed,
      @Nullable Document document) {
    String series = printed.flatMap(each -> each.id().series()).orElse("");
    LineKey line = Lines.key(view, namespace, series, label);
    if (line == null) {
      mayBeBehind = true;
      return new Reading.Value(value, Optional.empty(), printed);
    }
    Reading reading = new Reading.Value(value, originOf(namespace, line, value), printed);
    Optional<Owner> owner =
        document != null
            ? Optional.of(ownership.of(namespace, document))
            : ownership.ofUncommitted(namespace, line, value, series);
    // A document can be cancelled, and an import can add one below the high-water mark.
    mayBeBehind |= owner.isPresent() || namespace.isGapless();
    return owner.isPresent() ? new Reading.Owned(owner.get(), reading) : reading;
  }

  /** Returns everything known about a value of a sequence without a template. */
  Reading reading(NamespaceRecord namespace, long value) {
    return reading(
        namespace,
        PeriodLabel.NONE,
        value,
        Optional.empty(),
        document(namespace, "", PeriodLabel.NONE, value));
  }

  /** Finds the recorded range that contains the value. The ranges of a line are stored in order. */
  private Optional<Origin> originOf(NamespaceRecord namespace, LineKey line, long value) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      return Optional.empty();
    }
    Origin[] found = new Origin[1];
    view.table(RangeRecord.TABLE)
        .scan(
            new RangeKey(line, 0),
            (key, range) -> {
              if (!key.line().equals(line) || key.first() > value) {
                return false;
              }
              if (value < range.end() && (value - key.first()) % rule.step() == 0) {
                found[0] =
                    origin(
                        new IdRange(key.first(), range.end(), rule.step()),
                        range.incarnation(),
                        range.reservedMillis());
              }
              return true;
            });
    LineRecord stored = view.table(LineRecord.TABLE).get(line);
    LastRange last = stored == null ? LastRange.NONE : stored.lastRange();
    if (last.first() <= value && value < last.end() && (value - last.first()) % rule.step() == 0) {
      found[0] =
          origin(
              new IdRange(last.first(), last.end(), rule.step()),
              last.incarnation(),
              last.reservedMillis());
    }
    mayBeBehind |= found[0] == null && mayBeReserved(stored, rule, value);
    return Optional.ofNullable(found[0]);
  }

  /** Returns whether a value of the line is still unreserved in the applied state. */
  private static boolean mayBeReserved(@Nullable LineRecord line, SequenceRule rule, long value) {
    long mark = line == null ? rule.start() : line.highWaterMark();
    return value >= mark && value <= rule.max() && (value - rule.start()) % rule.step() == 0;
  }

  private Origin origin(IdRange range, IncarnationNumber by, long reservedMillis) {
    return new Origin(range, by, Instant.ofEpochMilli(reservedMillis), nodeOf(by));
  }
}
