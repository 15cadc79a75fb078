package io.tidemark.node.namespace.mark;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.service.request.CommandTarget;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Warns about past periods that are still open, and would repeat another system's numbers. */
public final class UnusedPeriods {

  private UnusedPeriods() {}

  /** Returns a warning if the oldest open period has ended, and precedes all that were used. */
  public static Optional<String> ofRule(
      View view,
      NamespaceKey key,
      @Nullable NamespaceRecord stored,
      SequenceRule rule,
      long nowMillis) {
    return oldestOpen(stored, rule, nowMillis)
        .filter(oldest -> stored == null || !wasInUse(view, stored, oldest))
        .map(oldest -> warning(key, rule, oldest));
  }

  /** Returns a warning if continuing after an ID leaves the oldest open period at its start. */
  static Optional<String> ofContinuing(
      View view, NamespaceRecord namespace, LastId last, long nowMillis) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    return oldestOpen(namespace, rule, nowMillis)
        .filter(oldest -> oldest.label().compareTo(last.span().label()) < 0)
        .filter(oldest -> {
          LineKey line = Lines.key(view, namespace, last.series(), oldest.label());
          return line == null || view.table(LineRecord.TABLE).get(line) == null;
        })
        .map(oldest -> warning(namespace.key(), rule, oldest));
  }

  public static String continueCommand(NamespaceKey key) {
    return "tidemark namespace continue %s --after LAST_ID".formatted(CommandTarget.of(key));
  }

  private static String warning(NamespaceKey key, SequenceRule rule, PeriodSpan oldest) {
    return "late opens periods from before this namespace issued IDs, back to %s, and they start at %d; if another system numbered documents in them, run this for each period to avoid duplicates: %s"
        .formatted(oldest.label(), rule.start(), continueCommand(key));
  }

  private static Optional<PeriodSpan> oldestOpen(
      @Nullable NamespaceRecord stored, SequenceRule rule, long nowMillis) {
    long openSince =
        Math.max(
            nowMillis - rule.periods().lateMillis(),
            stored == null ? 0 : stored.pastUse().closedMillis());
    return PeriodCalendar.of(rule)
        .map(calendar -> calendar.at(openSince))
        .filter(oldest -> oldest.window().endMillis() <= nowMillis);
  }

  private static boolean wasInUse(View view, NamespaceRecord stored, PeriodSpan period) {
    SequenceRule rule = stored.rule().sequence();
    if (rule != null && rule.hasSeriesLines()) {
      // The lines of a million series can't be searched, so go by the time of creation if known.
      return stored.pastUse().reserved()
          && (!stored.isUnchanged(view) || stored.changedMillis() < period.window().endMillis());
    }
    LineKey last = new LineKey(stored.tenant(), stored.number(), period.label());
    LineKey first = new LineKey(stored.tenant(), stored.number(), PeriodLabel.NONE);
    boolean[] used = new boolean[1];
    view.table(LineRecord.TABLE)
        .scan(
            first,
            (key, _) -> {
              used[0] = key.compareTo(first) >= 0 && key.compareTo(last) <= 0;
              return false;
            });
    return used[0];
  }
}
