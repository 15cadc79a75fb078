package io.tidemark.core.register;

import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.value.DocumentDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps an overwritten date between those of its neighbours on a chronological line.
 *
 * @param series as in the documents of the line
 */
record DateOrder(View view, NamespaceRecord namespace, LineKey line, String series) {

  /** Bounds the search for a neighbour among voided and expired numbers. */
  private static final int SKIPPED_MAX = 100;

  private record Neighbour(long value, Document document) {}

  /**
   * Returns the date of a neighbour with which a day would be out of order.
   *
   * @param rows the whole import, whose dates count in place of the recorded ones
   */
  Optional<String> contradiction(long value, String day, List<ImportRow> rows) {
    return neighbour(value, -1)
        .map(before -> dayOf(before, rows))
        .filter(before -> before.compareTo(day) > 0)
        .or(
            () ->
                neighbour(value, 1)
                    .map(after -> dayOf(after, rows))
                    .filter(after -> !after.isEmpty() && after.compareTo(day) < 0));
  }

  /** Makes new documents follow a corrected date. That of the last document may have moved back. */
  static void updateLastDay(
      Transition transition, NamespaceRecord namespace, RangeKey number, DocumentDetails details) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    LineRecord line = transition.view().table(LineRecord.TABLE).get(number.line());
    if (line == null || (line.lastDay().isEmpty() && !rule.numbering().chronological())) {
      return;
    }
    if (details.documentDay().compareTo(line.lastDay()) > 0 || isLast(transition.view(), number)) {
      transition.put(LineRecord.TABLE, number.line(), line.withLastDay(details.documentDay()));
    }
  }

  private static boolean isLast(View view, RangeKey number) {
    List<RangeKey> later = new ArrayList<>();
    for (TableId<RangeKey, ?> index :
        List.<TableId<RangeKey, ?>>of(RefOfValue.TABLE, TransactionOfValues.TABLE)) {
      view.table(index)
          .scanGroup(
              new RangeKey(number.line(), number.first() + 1),
              key -> key.line().equals(number.line()),
              (key, _) -> !later.add(key));
    }
    return later.isEmpty();
  }

  private String dayOf(Neighbour neighbour, List<ImportRow> rows) {
    DocumentDetails recorded = neighbour.document().details();
    return rows.stream()
        .filter(row -> row.number().value() == neighbour.value() && Overwrite.statesDate(row))
        .map(ImportRow::number)
        .filter(
            number ->
                number.label().equals(line.label())
                    && number.details().series().equals(recorded.series()))
        .map(ForeignValue::details)
        .findFirst()
        .orElse(recorded)
        .documentDay();
  }

  /**
   * @param direction -1 or 1
   */
  private Optional<Neighbour> neighbour(long value, int direction) {
    long next = value + direction * namespace.sequenceAt(namespace.templateVersion()).step();
    if (next < 0) {
      return Optional.empty();
    }
    Document adjacent = Register.byValue(view, namespace, line, next);
    if (adjacent != null) {
      return Optional.of(new Neighbour(next, adjacent));
    }
    List<Neighbour> found = new ArrayList<>(1);
    int[] skipped = new int[1];
    Register.Visitor first =
        (position, document) ->
            document == null
                ? ++skipped[0] < SKIPPED_MAX
                : !found.add(new Neighbour(position.value(), document));
    Position from = new Position(line.label(), next);
    if (direction < 0) {
      new BackwardScan(view, namespace, first).byValue(series, line.label(), from);
    } else {
      new RegisterScan(view, namespace).byValue(line.namespaceNumber(), line.label(), from, first);
    }
    return found.stream().findFirst();
  }
}
