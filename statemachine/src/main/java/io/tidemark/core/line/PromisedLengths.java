package io.tidemark.core.line;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.ReservedCapacityRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.template.Template;

/**
 * Counts the reserved capacity of a shared counter by the length of its series. Under a maximum
 * length, a longer series ends sooner, and shorter ones must leave it the values that it was
 * promised.
 */
final class PromisedLengths {

  private PromisedLengths() {}

  static void adjust(Transition transition, NamespaceKey name, String series, long added) {
    NamespaceRecord namespace = transition.view().table(NamespaceRecord.TABLE).get(name);
    if (namespace == null
        || Lines.areBySeries(namespace)
        || (added > 0 && maxLength(namespace) == 0)) {
      return;
    }
    // Capacity that was reserved without a maximum length was not counted. That is harmless,
    // because the length can't be reduced while any is reserved.
    long change = Math.max(added, -count(transition.view(), namespace, series.length()));
    if (change != 0) {
      ReservedCapacityRecord.add(
          transition, SeriesRecord.RESERVED_CAPACITY, keyOf(namespace, series.length()), change);
    }
  }

  /**
   * Returns the series, or a stand-in for the longest one that has reserved capacity on its
   * counter.
   */
  static String longest(View view, NamespaceRecord namespace, String series) {
    int lengthMax = Math.min(maxLength(namespace), Template.SERIES_LENGTH_MAX);
    if (lengthMax > 0 && ReservedCapacityRecord.count(view, namespace.key()) > 0) {
      for (int length = lengthMax; length > series.length(); length--) {
        if (count(view, namespace, length) > 0) {
          return standIn(length);
        }
      }
    }
    return series;
  }

  private static int maxLength(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    return rule != null && rule.numbering().sharedCounter() ? rule.numbering().maxLength() : 0;
  }

  private static long count(View view, NamespaceRecord namespace, int length) {
    ReservedCapacityRecord stored =
        view.table(SeriesRecord.RESERVED_CAPACITY).get(keyOf(namespace, length));
    return stored == null ? 0 : stored.count();
  }

  private static SeriesKey keyOf(NamespaceRecord namespace, int length) {
    return SeriesKey.of(namespace.tenant(), namespace.number(), standIn(length));
  }

  /** No series has this name. */
  private static String standIn(int length) {
    return "*".repeat(length);
  }
}
