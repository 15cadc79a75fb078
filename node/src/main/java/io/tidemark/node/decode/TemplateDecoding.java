package io.tidemark.node.decode;

import io.tidemark.access.Permission;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.layout.CopiedText;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.service.Decoding.Printed;
import io.tidemark.node.service.Decoding.Reading;
import io.tidemark.node.service.request.Caller;
import io.tidemark.period.Period;
import io.tidemark.template.PrintedId;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decodes IDs with the templates of sequences. */
final class TemplateDecoding {

  /** The maximum number of namespaces tried when a request names none. */
  private static final int NAMESPACES_TRIED_MAX = 1_000;

  private final SequencePrinting printing;

  TemplateDecoding(SequencePrinting printing) {
    this.printing = printing;
  }

  static boolean isTemplated(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    return rule != null && rule.template() != null;
  }

  /**
   * Returns the IDs of a namespace that a text could stand for.
   *
   * @return the text itself if it is such an ID; several if it is ambiguous
   */
  static Set<String> spellings(NamespaceRecord namespace, String text) {
    SequenceRule rule = namespace.rule().sequence();
    Template template = rule == null ? null : rule.compiled();
    if (template == null) {
      return Set.of();
    }
    if (template.read(text).isPresent()) {
      return template.spellings(text);
    }
    for (String form : CopiedText.forms(text)) {
      Set<String> numbers = CopiedText.numbers(form);
      Set<String> found =
          (numbers.isEmpty() ? Set.of(form) : numbers)
              .stream()
                  .flatMap(typed -> template.spellings(typed).stream())
                  .collect(Collectors.toCollection(LinkedHashSet::new));
      if (!found.isEmpty()) {
        return found;
      }
    }
    return Set.of();
  }

  /** Decodes with a namespace's template; returns empty if the template can't print this string. */
  Optional<Reading> reading(Provenance provenance, NamespaceRecord namespace, String id) {
    SequenceRule rule = namespace.rule().sequence();
    Template template = rule == null ? null : rule.compiled();
    return rule == null || template == null
        ? Optional.empty()
        : template.read(id).map(printed -> reading(provenance, namespace, rule, printed));
  }

  /**
   * Decodes with the templates of a tenant's first {@link #NAMESPACES_TRIED_MAX} namespaces.
   *
   * @param isTyped whether to also try other spellings of the text
   */
  List<Reading> candidates(Provenance provenance, Caller caller, String text, boolean isTyped) {
    TenantId tenant = caller.tenant();
    List<NamespaceRecord> templated = new ArrayList<>();
    int[] scanned = new int[1];
    provenance
        .view()
        .table(NamespaceRecord.TABLE)
        .scan(
            new NamespaceKey(tenant, new NamespaceName("0")),
            (key, stored) -> {
              if (key.tenant().equals(tenant)
                  && isTemplated(stored)
                  && caller.may(Permission.READ, key.name())) {
                templated.add(stored);
              }
              return key.tenant().equals(tenant) && ++scanned[0] < NAMESPACES_TRIED_MAX;
            });
    List<Reading> readings = new ArrayList<>();
    for (NamespaceRecord namespace : templated) {
      for (String id : isTyped ? spellings(namespace, text) : Set.of(text)) {
        reading(provenance, namespace, id).map(read -> read.of(text, id)).ifPresent(readings::add);
      }
    }
    return readings;
  }

  private Reading reading(
      Provenance provenance, NamespaceRecord namespace, SequenceRule rule, PrintedId printed) {
    long value = printing.of(namespace.tenant(), namespace.name(), rule).valueOf(printed);
    PeriodLabel label =
        printed.period().map(Period::label).map(PeriodLabel::new).orElse(PeriodLabel.NONE);
    Optional<Printed> print = Optional.of(new Printed(namespace.name(), printed));
    return printed.check() == PrintedId.Check.INVALID
        ? new Reading.Value(value, Optional.empty(), print)
        : provenance.reading(namespace, label, value, print);
  }
}
