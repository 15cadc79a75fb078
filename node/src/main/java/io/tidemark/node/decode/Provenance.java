package io.tidemark.node.decode;

import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.registry.Document;
import io.tidemark.core.registry.Register;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.service.Decoding.OfTransaction;
import io.tidemark.node.service.Decoding.Origin;
import io.tidemark.node.service.Decoding.Printed;
import io.tidemark.node.service.Decoding.Reading;
import java.time.Instant;
import java.util.Optional;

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
  private boolean mayBeBehind;

  Provenance(View view) {
    this.view = view;
  }

  View view() {
    return view;
  }

  /** Returns whether a lookup missed something that may have been committed recently. */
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

  /**
   * Returns everything known about a value.
   *
   * @param printed the parsed ID that contained it
   */
  Reading.Value reading(
      NamespaceRecord namespace, PeriodLabel label, long value, Optional<Printed> printed) {
    LineKey line = new LineKey(namespace.tenant(), namespace.number(), label);
    return new Reading.Value(
        value,
        originOf(namespace, label, value),
        printed,
        Optional.ofNullable(Register.byValue(view, namespace, line, value))
            .map(Document::ref)
            .filter(ref -> !ref.isEmpty()),
        Optional.ofNullable(TransactionOfValues.of(view, line, value))
            .map(row -> new OfTransaction(row.id(), row.stateAt(AgeRecord.servedMillis(view)))));
  }

  /** Finds the recorded range that contains the value. The ranges of a line are stored in order. */
  private Optional<Origin> originOf(NamespaceRecord namespace, PeriodLabel label, long value) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      return Optional.empty();
    }
    LineKey line = new LineKey(namespace.tenant(), namespace.number(), label);
    Origin[] found = new Origin[1];
    view.table(RangeRecord.TABLE)
        .scan(
            new RangeKey(line, 0),
            (key, range) -> {
              if (!key.line().equals(line) || key.first() > value) {
                return false;
              }
              if (value < range.end() && (value - key.first()) % rule.step() == 0) {
                found[0] = origin(key, range, rule);
              }
              return true;
            });
    mayBeBehind |= found[0] == null && mayBeReserved(line, rule, value);
    return Optional.ofNullable(found[0]);
  }

  /** Returns whether a value of the line is still unreserved in the applied state. */
  private boolean mayBeReserved(LineKey key, SequenceRule rule, long value) {
    LineRecord line = view.table(LineRecord.TABLE).get(key);
    long mark = line == null ? rule.start() : line.highWaterMark();
    return value >= mark && value <= rule.max() && (value - rule.start()) % rule.step() == 0;
  }

  private Origin origin(RangeKey key, RangeRecord range, SequenceRule rule) {
    return new Origin(
        new IdRange(key.first(), range.end(), rule.step()),
        range.incarnation(),
        Instant.ofEpochMilli(range.reservedMillis()),
        nodeOf(range.incarnation()));
  }
}
