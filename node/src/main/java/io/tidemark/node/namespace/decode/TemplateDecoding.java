package io.tidemark.node.namespace.decode;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Document;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.layout.CopiedText;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.namespace.decode.Reading.Printed;
import io.tidemark.period.Period;
import io.tidemark.template.PrintedId;
import io.tidemark.template.Template;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decodes IDs with the current and former templates of sequences. */
final class TemplateDecoding {

  private final SequencePrinting printing;

  TemplateDecoding(SequencePrinting printing) {
    this.printing = printing;
  }

  static boolean isTemplated(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    return rule != null && (rule.template() != null || namespace.templateVersion() > 0);
  }

  /**
   * Returns the IDs of a namespace that a text could stand for.
   *
   * @return the text itself if it is such an ID; several if it is ambiguous
   */
  static Set<String> spellings(NamespaceRecord namespace, String text) {
    List<Template> templates = templates(namespace);
    for (Template template : templates) {
      if (template.read(text).isPresent()) {
        return template.spellings(text);
      }
    }
    return templates.stream()
        .map(template -> copied(template, text))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(Set.of());
  }

  /** Returns the namespace's templates, newest first. */
  private static List<Template> templates(NamespaceRecord namespace) {
    List<Template> templates = new ArrayList<>();
    if (isTemplated(namespace)) {
      for (int version = namespace.templateVersion(); version >= 0; version--) {
        templates.add(templateAt(namespace, version));
      }
    }
    return templates;
  }

  private static Template templateAt(NamespaceRecord namespace, int version) {
    SequenceRule rule = namespace.sequenceAt(version);
    SequenceRule printing =
        rule.template() == null
            ? rule.withTemplate("{seq}", rule.periods().reset(), rule.periods().zone())
            : rule;
    return Objects.requireNonNull(printing.compiled());
  }

  private static Set<String> copied(Template template, String text) {
    for (String form : CopiedText.forms(text)) {
      Set<String> numbers = CopiedText.numbers(form);
      Set<String> found =
          (numbers.isEmpty() ? Set.of(form) : numbers)
              .stream()
                  .flatMap(typed -> template.spellings(typed).stream())
                  .collect(Collectors.toCollection(LinkedHashSet::new));
      if (!found.isEmpty()) {
        return Collections.unmodifiableSet(found);
      }
    }
    return Set.of();
  }

  /** Decodes with a namespace's templates; returns empty if none can print this string. */
  Optional<Reading> reading(Provenance provenance, NamespaceRecord namespace, String id) {
    return templates(namespace).stream()
        .flatMap(template -> template.read(id).stream())
        .findFirst()
        .map(printed -> reading(provenance, namespace, id, printed));
  }

  /**
   * Decodes with the templates of several sequences.
   *
   * @param isTyped whether to also try other spellings of the text
   */
  List<Reading> candidates(
      Provenance provenance, List<NamespaceRecord> sequences, String text, boolean isTyped) {
    List<Reading> readings = new ArrayList<>();
    for (NamespaceRecord namespace : sequences) {
      for (String id : isTyped ? spellings(namespace, text) : Set.of(text)) {
        reading(provenance, namespace, id).map(read -> read.of(text, id)).ifPresent(readings::add);
      }
    }
    return readings;
  }

  private Reading reading(
      Provenance provenance, NamespaceRecord namespace, String id, PrintedId printed) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    long value = printing.of(namespace.tenant(), namespace.name(), rule).valueOf(printed);
    PeriodLabel label =
        printed.period().map(Period::label).map(PeriodLabel::new).orElse(PeriodLabel.NONE);
    Optional<Printed> print = Optional.of(new Printed(namespace.name(), printed));
    if (printed.check() == PrintedId.Check.INVALID) {
      return new Reading.Value(value, Optional.empty(), print);
    }
    Document document = provenance.document(namespace, printed.series().orElse(""), label, value);
    Optional<String> issued =
        document == null ? Optional.empty() : asIssued(namespace, document, id, printed);
    return provenance
        .reading(namespace, label, value, print, issued.isPresent() ? document : null)
        .of(id, issued.orElse(id));
  }

  /**
   * Returns an ID in the width that its document's template printed. It is empty if the text only
   * shares the document's number, and has another date or the form of another template.
   */
  private static Optional<String> asIssued(
      NamespaceRecord namespace, Document document, String id, PrintedId printed) {
    Template template = templateAt(namespace, document.details().templateVersion());
    LocalDateTime date = document.details().dateTime();
    return template.spellings(id).stream()
        .filter(text ->
            template
                .read(text)
                .filter(read ->
                    read.number() == printed.number()
                        && read.period().equals(printed.period())
                        && read.series().equals(printed.series()))
                .filter(read ->
                    date == null
                        || read.date().map(day -> template.printsSameDate(day, date)).orElse(true))
                .isPresent())
        .findFirst();
  }
}
