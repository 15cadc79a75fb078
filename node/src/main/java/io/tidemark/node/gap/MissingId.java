package io.tidemark.node.gap;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FieldFault;
import io.tidemark.node.issue.support.KnownSeries;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.period.Period;
import io.tidemark.template.PrintedId;
import io.tidemark.template.Template;
import io.tidemark.template.TypedIds;
import io.tidemark.template.UnreadableIdException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An ID that a caller names as one end of a gap.
 *
 * @param id as it is printed
 */
record MissingId(String id, Place place) {

  /**
   * Reads an ID as typed, or as the gap report prints it, with {@code *} for an unknown series or
   * date.
   *
   * @param field the request's field, for errors
   */
  static MissingId parse(
      View view, NamespaceRecord namespace, SequencePrinting printing, String field, String text) {
    List<SequenceRule> rules =
        IntStream.rangeClosed(0, namespace.templateVersion())
            .mapToObj(namespace::sequenceAt)
            .toList()
            .reversed();
    TypedIds.Match match =
        match(
            view,
            namespace,
            rules.stream().flatMap(rule -> Stream.ofNullable(rule.compiled())).toList(),
            field,
            text);
    SequenceRule rule = rules.get(match.templateIndex());
    PrintedId printed = match.printed();
    String series =
        rule.hasSeriesLines()
            ? printed.series().orElseThrow(() -> invalid(field, text, "must name its series"))
            : "";
    long value = printing.of(namespace.tenant(), namespace.name(), rule).valueOf(printed);
    return new MissingId(
        match.id(), new Place(series, printed.period().map(Period::label).orElse(""), value));
  }

  private static TypedIds.Match match(
      View view, NamespaceRecord namespace, List<Template> templates, String field, String text) {
    for (int index = 0; index < templates.size(); index++) {
      Optional<PrintedId> masked = templates.get(index).readMasked(text);
      if (masked.isPresent()) {
        return new TypedIds.Match(text, index, masked.get());
      }
    }
    try {
      return new TypedIds(templates, series -> KnownSeries.find(view, namespace, series))
          .read(text);
    } catch (UnreadableIdException e) {
      throw invalid(
          field,
          text,
          e.getMessage()
              + (text.contains("*") ? "; replace * with any date of the gap's period" : ""));
    }
  }

  static ProblemException invalid(String field, String text, String why) {
    String detail = "'%s' %s".formatted(text, why);
    return ProblemException.refused(
        Problem.Code.ID_INVALID, detail, List.of(new FieldFault(field, detail)));
  }
}
