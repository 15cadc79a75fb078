package io.tidemark.node.register.document;

import io.tidemark.core.line.DetailRules;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.period.Period;
import io.tidemark.template.Template;

/** Checks the period and the series that a report selects, so that a typo isn't an empty report. */
public final class Selections {

  private Selections() {}

  /** Refuses a series that the namespace can't have. */
  public static void requireSeries(NamespaceRecord namespace, String series) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule != null && rule.hasUnprintedSeries()) {
      throw ProblemException.of(DetailRules.noDocuments(namespace));
    }
    if (rule == null || !rule.hasSeries()) {
      throw ProblemException.refused(
          Problem.Code.SERIES_INVALID,
          "namespace %s has no series; leave the series out".formatted(namespace.name()));
    }
    if (!Template.isSeries(series)) {
      throw ProblemException.refused(
          Problem.Code.SERIES_INVALID,
          "'%s' is not a series; a series has 1 to 64 ASCII letters, digits, '_', '.' or '-'"
              .formatted(series));
    }
  }

  /** Refuses a period that the namespace can't have. */
  public static void requirePeriod(View view, NamespaceRecord namespace, String period) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null || !rule.resets()) {
      throw ProblemException.refused(
          Problem.Code.WRONG_KIND,
          "namespace %s has no periods; leave the period out".formatted(namespace.name()));
    }
    if (Period.parse(rule.recurrence(), period).isEmpty()) {
      throw ProblemException.refused(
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
}
