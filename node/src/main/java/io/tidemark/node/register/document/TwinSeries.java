package io.tidemark.node.register.document;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.node.issue.support.KnownSeries;
import java.util.Optional;

/** Warns about a new series that differs from another only in case, and so repeats its numbers. */
public final class TwinSeries {

  private TwinSeries() {}

  /** Returns the warning, if any, for a request that is about to use a series. */
  public static Optional<String> warningIfNew(View view, NamespaceRecord namespace, String series) {
    return arePossible(namespace) && !KnownSeries.exists(view, namespace, series)
        ? warning(view, namespace, series)
        : Optional.empty();
  }

  /** Returns whether a mistyped series would get its own counter. */
  static boolean arePossible(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    return rule != null && rule.hasSeriesLines() && rule.numbering().allowedSeries().isEmpty();
  }

  static Optional<String> warning(View view, NamespaceRecord namespace, String series) {
    return KnownSeries.inOtherCase(view, namespace, series)
        .map(other ->
            "series %1$s differs only in case from series %2$s, but has its own counter, so it may repeat that one's numbers; if they are the same, use %2$s or continue %1$s after the last ID, and set allowed_series"
                .formatted(series, other));
  }
}
