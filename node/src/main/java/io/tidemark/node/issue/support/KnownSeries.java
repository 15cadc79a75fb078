package io.tidemark.node.issue.support;

import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the series that have been used, to notice one that was mistyped. */
public final class KnownSeries {

  /** Series are stored by their hashes, so finding one in mixed case takes a scan. */
  private static final int SCANNED_MAX = 200;

  private static final int LISTED_MAX = 10;

  private KnownSeries() {}

  /** Returns the series if it exists, or else one that differs from it only in case. */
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

  /** Returns whether the series has been used. */
  public static boolean exists(View view, NamespaceRecord namespace, String series) {
    return view.table(SeriesRecord.TABLE)
            .get(SeriesKey.of(namespace.tenant(), namespace.number(), series))
        != null;
  }

  /** Returns a few series for a message; empty if there are none. */
  public static String listed(View view, NamespaceRecord namespace) {
    List<String> names = first(view, namespace, LISTED_MAX + 1);
    return names.stream()
        .sorted()
        .limit(LISTED_MAX)
        .collect(Collectors.joining(", ", "", names.size() > LISTED_MAX ? " and more" : ""));
  }

  /** Returns up to that many series, in the store's own order. */
  public static List<String> first(View view, NamespaceRecord namespace, int limit) {
    List<String> names = new ArrayList<>();
    SeriesRecord.scan(
        view, namespace, null, (_, series) -> names.add(series.name()) && names.size() < limit);
    return names;
  }
}
