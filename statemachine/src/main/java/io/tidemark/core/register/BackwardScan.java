package io.tidemark.core.register;

import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.PeriodLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Visits the stored documents of a namespace, newest first. Tables are scanned forward only, so it
 * reads a window of values at a time, widening it over holes and narrowing it where rows are dense.
 */
record BackwardScan(View view, NamespaceRecord namespace, Register.Visitor visitor) {

  /** A window of this width and the row after it are one chunk of a {@link RegisterScan}. */
  private static final int WINDOW_ROWS_MAX = RegisterScan.CHUNK_ROWS - 1;

  private record Visit(Position position, @Nullable Document document) {}

  void inOrder(Position from) {
    Long last = view.table(DocumentIndex.SERIALS).get(namespace.key());
    if (last != null) {
      descend(new Position(PeriodLabel.NONE, Math.min(last, from.value())), forward()::inOrder);
    }
  }

  /** Scans the lines of one counter, or only that of one period. */
  void byValue(String series, @Nullable PeriodLabel only, Position from) {
    LineKey counter = Lines.key(view, namespace, series, PeriodLabel.NONE);
    if (counter == null) {
      return;
    }
    long number = counter.namespaceNumber();
    for (PeriodLabel label : only == null ? periods(series, number).reversed() : List.of(only)) {
      if (label.compareTo(from.label()) > 0) {
        continue;
      }
      LineRecord line =
          view.table(LineRecord.TABLE).get(new LineKey(counter.tenant(), number, label));
      long end = line == null ? Long.MAX_VALUE : line.highWaterMark();
      // No document is at the end. Visiting it lets the visitor bound its work on empty periods.
      boolean entered = label.equals(from.label()) || visitor.visit(new Position(label, end), null);
      long last = label.equals(from.label()) ? Math.min(end, from.value()) : end;
      if (!entered
          || !descend(
              new Position(label, last),
              (start, rows) -> forward().byValue(number, label, start, rows))) {
        return;
      }
    }
  }

  /** The oldest lines may have been deleted, while their documents remain. */
  private NavigableSet<PeriodLabel> periods(String series, long number) {
    NavigableSet<PeriodLabel> labels = new TreeSet<>(Lines.periods(view, namespace, series));
    Position next = Position.START;
    while (true) {
      List<PeriodLabel> first = new ArrayList<>(1);
      forward().byValue(number, null, next, (position, _) -> !first.add(position.label()));
      if (first.isEmpty() || !labels.add(first.getFirst())) {
        return labels;
      }
      next = new Position(first.getFirst(), Long.MAX_VALUE);
    }
  }

  /** Visits one period's rows from a position downward. Returns whether the visitor wants more. */
  private boolean descend(Position from, BiConsumer<Position, Register.Visitor> scan) {
    List<Position> lowest = new ArrayList<>(1);
    scan.accept(new Position(from.label(), 0), (position, _) -> !lowest.add(position));
    long last = from.value();
    long width = WINDOW_ROWS_MAX;
    while (!lowest.isEmpty() && last >= lowest.getFirst().value()) {
      long first = Math.max(0, last - width + 1);
      List<Visit> rows = window(scan, new Position(from.label(), first), last);
      if (rows.size() > WINDOW_ROWS_MAX) {
        width /= 2;
        continue;
      }
      for (Visit row : rows.reversed()) {
        if (!visitor.visit(row.position(), row.document())) {
          return false;
        }
      }
      last = first - 1;
      if (rows.size() <= WINDOW_ROWS_MAX / 2 && width <= Long.MAX_VALUE / 2) {
        width *= 2;
      }
    }
    return true;
  }

  /** Returns the rows up to a value, or one more than a window may have. */
  private static List<Visit> window(
      BiConsumer<Position, Register.Visitor> scan, Position first, long last) {
    List<Visit> rows = new ArrayList<>();
    scan.accept(
        first,
        (position, document) ->
            position.value() <= last
                && rows.add(new Visit(position, document))
                && rows.size() <= WINDOW_ROWS_MAX);
    return rows;
  }

  private RegisterScan forward() {
    return new RegisterScan(view, namespace);
  }
}
