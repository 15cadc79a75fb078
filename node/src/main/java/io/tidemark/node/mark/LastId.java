package io.tidemark.node.mark;

import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FieldFault;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.template.PrintedId;
import io.tidemark.template.Template;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * An ID that an administrator names as the last one of its line.
 *
 * @param id as the template prints it
 * @param series empty unless each series has its own lines
 * @param details the series and the date that it prints
 * @param mark the first value of the sequence after it
 */
record LastId(String id, String series, PeriodSpan span, DocumentDetails details, long mark) {

  private static final DateTimeFormatter HOUR =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH", Locale.ROOT);

  /**
   * Reads an ID as printed, or as a spreadsheet or a person may have changed it.
   *
   * @throws ProblemException if the text does not identify exactly one value
   */
  static LastId parse(NamespaceRecord namespace, String text) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      throw ProblemException.refused(
          Problem.Code.WRONG_KIND,
          "%s is not a sequence, so its IDs have no order to continue".formatted(namespace.name()));
    }
    Template template = rule.compiled();
    if (template == null) {
      long value = decimal(text.strip());
      return new LastId(
          Long.toString(value),
          "",
          PeriodSpan.ENDLESS,
          new DocumentDetails("", "", namespace.templateVersion()),
          markAfter(rule, text, value));
    }
    if (template.isOpaque()) {
      throw invalid(
          text,
          "can't be continued from, because {opaque} prints the values in a random order; raise the"
              + " mark to a value instead");
    }
    String id = spelling(template, text);
    PrintedId printed = template.read(id).orElseThrow();
    if (printed.check() == PrintedId.Check.INVALID) {
      throw invalid(text, "has a wrong check digit; look for a typing error");
    }
    PeriodCalendar calendar = PeriodCalendar.require(namespace.name(), rule);
    DateTimeFormatter format =
        template.printsDocumentHour() ? HOUR : DateTimeFormatter.ISO_LOCAL_DATE;
    DocumentDetails details =
        new DocumentDetails(
            printed.series().orElse(""),
            printed.date().map(format::format).orElse(""),
            namespace.templateVersion());
    return new LastId(
        id,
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

  /** Returns the line as it is once the mark is set. */
  MarkService.LineEnd lineEnd() {
    return LineEnds.of(series, span.label(), id, mark);
  }

  static ProblemException invalid(String text, String why) {
    String detail = "'%s' %s".formatted(text, why);
    return ProblemException.refused(
        Problem.Code.RULE_INVALID, detail, List.of(new FieldFault("after", detail)));
  }

  private static String spelling(Template template, String text) {
    Set<String> ids =
        template.read(text).isPresent() ? Set.of(text) : template.spellings(text.strip());
    if (ids.size() != 1) {
      throw invalid(
          text,
          ids.isEmpty()
              ? "does not match the template %s; give the ID as that template prints it"
                  .formatted(template)
              : "could be %s; give the ID as printed".formatted(String.join(" or ", ids)));
    }
    return ids.iterator().next();
  }

  private static long decimal(String text) {
    if (!text.matches("0*[0-9]{1,18}")) {
      throw invalid(text, "is not a number of up to 18 digits, and the namespace has no template");
    }
    return Long.parseLong(text);
  }

  private static long markAfter(SequenceRule rule, String text, long value) {
    SequenceRule bounded = rule.bounded();
    if (value > bounded.max()) {
      throw invalid(text, "is above %d, the last value of the sequence".formatted(bounded.max()));
    }
    return bounded.alignUp(value + 1);
  }
}
