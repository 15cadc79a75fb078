package io.tidemark.node.document;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.service.request.Problem;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import io.tidemark.template.Template;
import org.jspecify.annotations.Nullable;

/** Checks the period and the series that a report selects, so that a typo isn't an empty report. */
public final class Selections {

  private Selections() {}

  /** Returns why the namespace can't have this series, or null if it can. */
  public static @Nullable Problem seriesProblem(NamespaceRecord namespace, String series) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null || !rule.hasSeries()) {
      return Problem.refused(
          Problem.Code.SERIES_INVALID,
          "namespace %s has no series; leave the series out".formatted(namespace.name()));
    }
    return Template.isSeries(series)
        ? null
        : Problem.refused(
            Problem.Code.SERIES_INVALID,
            "'%s' is not a series; a series has 1 to 64 ASCII letters, digits, '_', '.' or '-'"
                .formatted(series));
  }

  /** Returns why the namespace can't have this period, or null if it can. */
  public static @Nullable Problem periodProblem(
      View view, NamespaceRecord namespace, String period) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null || rule.reset() == Reset.NONE) {
      return Problem.refused(
          Problem.Code.WRONG_KIND,
          "namespace %s has no periods; leave the period out".formatted(namespace.name()));
    }
    return Period.parse(rule.recurrence(), period).isPresent()
        ? null
        : Problem.refused(
            Problem.Code.WRONG_KIND,
            "'%s' is not a period of namespace %s; the current one is %s"
                .formatted(
                    period,
                    namespace.name(),
                    PeriodCalendar.of(rule)
                        .orElseThrow()
                        .at(view.cluster().replicatedTimeMillis())
                        .label()));
  }
}
