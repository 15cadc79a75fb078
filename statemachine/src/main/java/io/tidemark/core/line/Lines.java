package io.tidemark.core.line;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.ReservedCapacityRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the number lines of a namespace, and the capacity that is reserved on them. */
public final class Lines {

  private Lines() {}

  /** Returns the key of a line, or null if it belongs to a series that was never used. */
  public static @Nullable LineKey key(
      View view, NamespaceRecord namespace, String series, PeriodLabel label) {
    if (!areBySeries(namespace)) {
      return new LineKey(namespace.tenant(), namespace.number(), label);
    }
    SeriesRecord known = view.table(SeriesRecord.TABLE).get(keyOf(namespace, series));
    return known == null ? null : new LineKey(namespace.tenant(), known.number(), label);
  }

  /** Returns the key of a line, and creates its series if necessary. */
  static LineKey open(
      Transition transition, NamespaceRecord namespace, String series, PeriodLabel label) {
    LineKey known = key(transition.view(), namespace, series, label);
    if (known != null) {
      recordSharedSeries(transition, namespace, series);
      return known;
    }
    SeriesRecord created = new SeriesRecord(series, transition.takeNamespaceNumber());
    transition.put(SeriesRecord.TABLE, keyOf(namespace, series), created);
    return new LineKey(namespace.tenant(), created.number(), label);
  }

  /** A series that shares the namespace's counter has a row only so that it can be listed. */
  private static void recordSharedSeries(
      Transition transition, NamespaceRecord namespace, String series) {
    if (series.isEmpty()
        || areBySeries(namespace)
        || transition.featureLevel() < FeatureLevel.SHARED_SERIES) {
      return;
    }
    SeriesKey key = keyOf(namespace, series);
    if (transition.view().table(SeriesRecord.TABLE).get(key) == null
        && !transition.isNearlyFull(SeriesRecord.TABLE)) {
      transition.put(SeriesRecord.TABLE, key, new SeriesRecord(series, namespace.number()));
    }
  }

  /** Returns a rejection if the rule excludes the series or there is no room for it, or null. */
  static @Nullable Rejected seriesRefusal(
      Transition transition, NamespaceRecord namespace, String series) {
    Rejected restricted =
        DetailRules.restrictedSeries(namespace, series, transition.cluster().epoch());
    return restricted != null ? restricted : noRoomForSeries(transition, namespace, series);
  }

  /** Returns the periods in which a series' counter has a line, oldest first. */
  public static List<PeriodLabel> periods(View view, NamespaceRecord namespace, String series) {
    LineKey first = key(view, namespace, series, PeriodLabel.NONE);
    List<PeriodLabel> labels = new ArrayList<>();
    if (first != null) {
      view.table(LineRecord.TABLE)
          .scanKeys(
              first,
              key -> key.namespaceNumber() == first.namespaceNumber() && labels.add(key.label()));
    }
    return labels;
  }

  /** Returns a rejection if the series is new and there is no room for it, or null. */
  public static @Nullable Rejected noRoomForSeries(
      Transition transition, NamespaceRecord namespace, String series) {
    // The rest is left for other namespaces, and for the next periods of the existing series.
    return transition.isHalfFull()
            && key(transition.view(), namespace, series, PeriodLabel.NONE) == null
        ? Rejected.of(
            RejectionReason.STATE_FULL,
            "the replicated state is at half of its limit of rows; existing series keep working,"
                + " new ones are refused; a namespace with \"series_counter\":\"shared\" needs no"
                + " row per series")
        : null;
  }

  /**
   * Returns the first value of a line that has no high-water mark yet.
   *
   * @param period the period's start and end according to the proposer's time zone data
   */
  public static long firstValue(
      View view, NamespaceRecord namespace, PeriodLabel label, TimeWindow period) {
    return RestoreHistory.of(view).firstValue(view, namespace, label, period);
  }

  /** Returns how many values of a series' lines are held back for open transactions. */
  public static long reservedCapacity(View view, NamespaceRecord namespace, String series) {
    long all = ReservedCapacityRecord.count(view, namespace.key());
    if (all == 0 || !areBySeries(namespace)) {
      return all;
    }
    ReservedCapacityRecord own =
        view.table(SeriesRecord.RESERVED_CAPACITY).get(keyOf(namespace, series));
    return own == null ? 0 : own.count();
  }

  /** Adjusts the reserved capacity of a namespace, and of the series if there is one. */
  public static void adjustReservedCapacity(
      Transition transition,
      NamespaceKey namespace,
      long namespaceNumber,
      String series,
      long added) {
    ReservedCapacityRecord.add(transition, ReservedCapacityRecord.TABLE, namespace, added);
    if (!series.isEmpty()) {
      ReservedCapacityRecord.add(
          transition,
          SeriesRecord.RESERVED_CAPACITY,
          SeriesKey.of(namespace.tenant(), namespaceNumber, series),
          added);
      PromisedLengths.adjust(transition, namespace, series, added);
    }
  }

  /** Returns whether each series of the namespace has its own lines. */
  public static boolean areBySeries(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    return rule != null && rule.hasSeriesLines();
  }

  private static SeriesKey keyOf(NamespaceRecord namespace, String series) {
    return SeriesKey.of(namespace.tenant(), namespace.number(), series);
  }
}
