package io.tidemark.core.register;

import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an overwritten date between those of its neighbours on a chronological line.
 *
 * <p>A number counts if it has a date, and belongs to a document or to an undecided transaction.
 * The numbers of voided and expired transactions don't count. Below {@link
 * FeatureLevel#UNDECIDED_DATES}, exactly the documents count, with or without a date.
 *
 * @param series as in the documents of the line
 */
record DateOrder(
    View view, NamespaceRecord namespace, LineKey line, String series, int featureLevel) {

  /** Bounds the search for a neighbour among numbers that don't count. */
  private static final int SKIPPED_MAX = 100;

  /**
   * The result of a search in one direction.
   *
   * @param day that of the nearest number that counts, if one was found
   * @param isHidden whether the search ended in a run of voided and expired numbers
   */
  private record Neighbour(Optional<String> day, boolean isHidden) {}

  /**
   * Returns why a number can't have a day, or null.
   *
   * @param recorded the day that it has now; empty if it has none
   * @param rows the whole import, whose dates count in place of the recorded ones
   */
  @Nullable String refusal(long value, String recorded, String day, List<ImportRow> rows) {
    boolean countsUndecided = featureLevel >= FeatureLevel.UNDECIDED_DATES;
    for (int direction : new int[] {-1, 1}) {
      Neighbour neighbour = neighbour(value, direction, rows);
      String other = neighbour.day().orElse("");
      if (!other.isEmpty() && Integer.signum(day.compareTo(other)) == direction) {
        return "is out of order with %s, the date of a neighbouring document%s"
            .formatted(other, countsUndecided ? " or open transaction" : "");
      }
      boolean approaches =
          recorded.isEmpty() || Integer.signum(day.compareTo(recorded)) == direction;
      if (countsUndecided && neighbour.isHidden() && approaches) {
        return "can't be checked for order, because %d or more voided or expired numbers %s this one"
            .formatted(SKIPPED_MAX, direction < 0 ? "precede" : "follow");
      }
    }
    return null;
  }

  /**
   * Makes new documents follow a corrected date. That of the last number may have moved back.
   *
   * @param details as corrected, and already stored
   */
  static void updateLastDay(
      Transition transition, NamespaceRecord namespace, RangeKey number, DocumentDetails details) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    LineRecord line = transition.view().table(LineRecord.TABLE).get(number.line());
    if (line == null || (line.lastDay().isEmpty() && !rule.numbering().chronological())) {
      return;
    }
    String corrected = details.documentDay();
    if (transition.featureLevel() < FeatureLevel.UNDECIDED_DATES) {
      if (corrected.compareTo(line.lastDay()) > 0 || hasNoLaterRow(transition.view(), number)) {
        transition.put(LineRecord.TABLE, number.line(), line.withLastDay(corrected));
      }
      return;
    }
    // Only the corrected date may move it forward. An imported one can lie outside the period.
    String last =
        new DateOrder(
                transition.view(),
                namespace,
                number.line(),
                details.series(),
                transition.featureLevel())
            .neighbour(line.highWaterMark(), -1, List.of())
            .day()
            .filter(day -> day.compareTo(line.lastDay()) < 0)
            .orElse(line.lastDay());
    transition.put(
        LineRecord.TABLE,
        number.line(),
        line.withLastDay(corrected.compareTo(last) > 0 ? corrected : last));
  }

  private static boolean hasNoLaterRow(View view, RangeKey number) {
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

  /**
   * Searches for the nearest number that counts.
   *
   * @param direction -1 or 1
   */
  private Neighbour neighbour(long value, int direction, List<ImportRow> rows) {
    long next = value + direction * namespace.sequenceAt(namespace.templateVersion()).step();
    if (next < 0) {
      return new Neighbour(Optional.empty(), false);
    }
    Optional<String> adjacent = dayOf(next, Register.byValue(view, namespace, line, next), rows);
    if (adjacent.isPresent()) {
      return new Neighbour(adjacent, false);
    }
    List<String> found = new ArrayList<>(1);
    int[] skipped = new int[1];
    boolean[] sawDocument = new boolean[1];
    Register.Visitor first =
        (position, document) -> {
          // The position of a batch is that of its last value.
          long nearest =
              direction > 0 && document != null && featureLevel >= FeatureLevel.UNDECIDED_DATES
                  ? document.range().first()
                  : position.value();
          dayOf(nearest, document, rows).ifPresent(found::add);
          sawDocument[0] |= document != null;
          return found.isEmpty() && ++skipped[0] < SKIPPED_MAX;
        };
    Position from = new Position(line.label(), next);
    if (direction < 0) {
      new BackwardScan(view, namespace, first).byValue(series, line.label(), from);
    } else {
      new RegisterScan(view, namespace).byValue(line.namespaceNumber(), line.label(), from, first);
    }
    // Long runs of documents without dates are common, and an import must be able to date them.
    return new Neighbour(found.stream().findFirst(), skipped[0] == SKIPPED_MAX && !sawDocument[0]);
  }

  /** Returns the day of a number, or nothing if the number doesn't count. */
  private Optional<String> dayOf(long value, @Nullable Document document, List<ImportRow> rows) {
    Optional<String> day =
        Optional.ofNullable(document).map(known -> dayAfterImport(value, known.details(), rows));
    return featureLevel < FeatureLevel.UNDECIDED_DATES
        ? day
        : day.or(() -> undecidedDay(value)).filter(text -> !text.isEmpty());
  }

  private String dayAfterImport(long value, DocumentDetails recorded, List<ImportRow> rows) {
    return rows.stream()
        .filter(row -> row.number().value() == value && Overwrite.statesDate(row))
        .map(ImportRow::number)
        .filter(number ->
            number.label().equals(line.label())
                && number.details().series().equals(recorded.series()))
        .map(ForeignValue::details)
        .findFirst()
        .orElse(recorded)
        .documentDay();
  }

  private Optional<String> undecidedDay(long value) {
    TransactionRecord owner = TransactionOfValues.of(view, line, value);
    if (owner == null
        || !owner.isUndecided()
        || owner.stateAt(AgeRecord.servedMillis(view)) == TransactionState.EXPIRED) {
      return Optional.empty();
    }
    return Optional.ofNullable(owner.itemWith(line, value))
        .map(TransactionItem::numbers)
        .map(numbers -> numbers.details().documentDay());
  }
}
