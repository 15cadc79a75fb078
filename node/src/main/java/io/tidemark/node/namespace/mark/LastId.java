package io.tidemark.node.namespace.mark;

import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.LineRules;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FieldFault;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.KnownSeries;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.template.PrintedId;
import io.tidemark.template.Template;
import io.tidemark.template.TypedIds;
import io.tidemark.template.UnreadableIdException;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/**
 * An ID that an administrator names as the last one of its line.
 *
 * @param id as the template prints it
 * @param series empty unless each series has its own lines
 * @param details the series and the date that it prints
 * @param mark the first value of the sequence after it
 */
record LastId(String id, String series, PeriodSpan span, DocumentDetails details, long mark) {

  /** The key of the permutation depends on the cluster's secret, the tenant and the name. */
  static final String OPAQUE_ADVICE =
      "IDs from another cluster, tenant, namespace or system can repeat here at any mark; to avoid"
          + " them, use a template with another prefix or width";

  private static final DateTimeFormatter HOUR =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH", Locale.ROOT);

  /**
   * Reads an ID as printed, or as a spreadsheet or a person may have changed it.
   *
   * @throws ProblemException if the text does not identify exactly one value
   */
  static LastId parse(View view, NamespaceRecord namespace, String text) {
    if (namespace.rule().kind() == Kind.TIMESTAMP) {
      throw ProblemException.of(LineRules.wrongKind(namespace));
    }
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      throw ProblemException.refused(
          Problem.Code.WRONG_KIND,
          "%s is not a sequence, so its IDs have no order to continue".formatted(namespace.name()));
    }
    Template template = rule.compiled();
    if (template != null && template.isOpaque()) {
      throw invalid(
          text,
          "can't be continued from, because {opaque} prints the values in a random order; "
              + (RestoreHistory.isHeld(view, namespace)
                  ? "a restore keeps that order, so import the missing documents, raise the mark"
                      + " past any later values, and resume with \"nothing_else_issued\": true"
                  : OPAQUE_ADVICE));
    }
    TypedIds.Match match;
    try {
      match =
          new TypedIds(
                  template == null ? List.of() : List.of(template),
                  series -> KnownSeries.find(view, namespace, series))
              .readIdOrNumber(text);
    } catch (UnreadableIdException e) {
      throw invalid(text, e.getMessage());
    }
    PrintedId printed = match.printed();
    PeriodCalendar calendar = PeriodCalendar.require(namespace.name(), rule);
    DateTimeFormatter format =
        template != null && template.printsDocumentHour() ? HOUR : DateTimeFormatter.ISO_LOCAL_DATE;
    DocumentDetails details =
        new DocumentDetails(
            printed.series().orElse(""),
            printed.date().map(format::format).orElse(""),
            namespace.templateVersion());
    return new LastId(
        match.id(),
        rule.hasSeriesLines() ? details.series() : "",
        printed.period().map(calendar::spanOf).orElse(PeriodSpan.ENDLESS),
        details,
        markAfter(rule, text, printed.number()));
  }

  /** Returns the last value of the sequence before the mark. */
  ForeignValue value(NamespaceRecord namespace) {
    long step = namespace.sequenceAt(namespace.templateVersion()).step();
    return new ForeignValue(span.label(), span.proposed(), mark - step, details);
  }

  static ProblemException invalid(String text, String why) {
    String detail = "'%s' %s".formatted(text, why);
    return ProblemException.refused(
        Problem.Code.RULE_INVALID, detail, List.of(new FieldFault("after", detail)));
  }

  private static long markAfter(SequenceRule rule, String text, long value) {
    SequenceRule bounded = rule.printable();
    if (value > bounded.max()) {
      throw invalid(text, "is above %d, the last value of the sequence".formatted(bounded.max()));
    }
    return bounded.alignUp(value + 1);
  }
}
