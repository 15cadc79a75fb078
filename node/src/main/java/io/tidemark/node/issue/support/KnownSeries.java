package io.tidemark.node.issue.support;

import io.tidemark.core.line.Lines;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.PeriodLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the series that have their own counters, to notice one that was mistyped. */
public final class KnownSeries {

  /** Series are stored by their hashes, so finding one in mixed case takes a scan. */
  private static final int SCANNED_MAX = 200;

  private KnownSeries() {}

  /** Returns the series if it has a counter, or else one that differs from it only in case. */
  public static Optional<String> find(View view, NamespaceRecord namespace, String series) {
    return exists(view, namespace, series)
        ? Optional.of(series)
        : inOtherCase(view, namespace, series);
  }

  /**
   * Returns a series that differs from the given one only in case. Among more than {@value
   * #SCANNED_MAX} series, it may miss one in mixed case.
   */
  public static Optional<String> inOtherCase(View view, NamespaceRecord namespace, String series) {
    String upper = series.toUpperCase(Locale.ROOT);
    String lower = series.toLowerCase(Locale.ROOT);
    if (upper.equals(lower)) {
      return Optional.empty();
    }
    return Stream.concat(
            Stream.of(upper, lower).filter(other -> exists(view, namespace, other)),
            first(view, namespace, SCANNED_MAX).stream())
        .filter(other -> other.equalsIgnoreCase(series) && !other.equals(series))
        .findFirst();
  }

  /** Returns whether the series has its own counter. */
  public static boolean exists(View view, NamespaceRecord namespace, String series) {
    return Lines.areBySeries(namespace)
        && Lines.key(view, namespace, series, PeriodLabel.NONE) != null;
  }

  /** Returns up to that many series, in the store's own order. */
  public static List<String> first(View view, NamespaceRecord namespace, int limit) {
    List<String> names = new ArrayList<>();
    SeriesRecord.scan(
        view, namespace, null, (_, series) -> names.add(series.name()) && names.size() < limit);
    return names;
  }
}
