package io.tidemark.core.series;

import io.tidemark.core.line.Lines;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TimeWindow;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the unprinted series of one namespace.
 *
 * @param first the value at which a new series starts
 */
public record SeriesCounters(View view, NamespaceRecord namespace, SequenceRule rule, long first) {

  /** Returns whether a namespace counts in unprinted series. */
  public static boolean areIn(@Nullable NamespaceRecord namespace) {
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    return rule != null && rule.hasUnprintedSeries();
  }

  /** Opens the series of a sequence. */
  public static SeriesCounters of(View view, NamespaceRecord namespace) {
    return new SeriesCounters(
        view,
        namespace,
        Objects.requireNonNull(namespace.rule().sequence()),
        Lines.firstValue(view, namespace, PeriodLabel.NONE, TimeWindow.EMPTY));
  }

  public SeriesKey keyOf(String name) {
    return SeriesKey.of(namespace.tenant(), namespace.number(), name);
  }

  public SeriesKey keyOf(RequestHash name) {
    return new SeriesKey(namespace.tenant(), namespace.number(), name);
  }

  /** Returns a series, also a deleted one, or null if it was never used. */
  public @Nullable UnprintedSeries get(SeriesKey key) {
    return view.table(UnprintedSeries.TABLE).get(key);
  }

  /** Returns the value that a series issues next. */
  public long mark(@Nullable UnprintedSeries series) {
    return series == null ? first : series.mark(rule, first);
  }

  /**
   * Returns the last value that a series has issued or skipped; empty if it is absent or deleted.
   */
  public OptionalLong last(@Nullable UnprintedSeries series) {
    long last = mark(series) - rule.step();
    return series == null || series.isDeleted() || last < 0
        ? OptionalLong.empty()
        : OptionalLong.of(last);
  }

  /**
   * Visits the series, deleted ones included, in the store's own order until the visitor returns
   * false.
   *
   * @param after the hash to continue after; null to start with the first
   */
  public void scan(@Nullable RequestHash after, BiPredicate<RequestHash, UnprintedSeries> visitor) {
    view.table(UnprintedSeries.TABLE)
        .scanUnordered(
            keyOf(RequestHash.LOWEST),
            after == null ? null : keyOf(after),
            key -> key.namespaceNumber() == namespace.number(),
            (key, series) -> key.series().equals(after) || visitor.test(key.series(), series));
  }
}
