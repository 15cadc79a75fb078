package io.tidemark.node.namespace;

import static java.util.stream.Collectors.joining;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.FieldFault;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A requested rule, with the stored values of the safeguards that the request omitted.
 *
 * @param kept the fields in which it differs from the request
 */
public record MergedRule(NamespaceRule rule, List<String> kept) {

  /**
   * Merges a valid rule with the one that it replaces.
   *
   * @param stored the namespace or its tombstone; null for a name that was never used
   * @throws ProblemException if a kept value conflicts with a requested one
   */
  static MergedRule of(
      @Nullable NamespaceRecord stored, NamespaceRule requested, Set<Safeguard> omitted) {
    if (stored == null) {
      return new MergedRule(requested, List.of());
    }
    NamespaceRule rule = requested;
    List<String> kept = new ArrayList<>();
    for (Safeguard safeguard : omitted.stream().sorted().toList()) {
      NamespaceRule next = safeguard.copy(stored.rule(), rule);
      if (!next.equals(rule)) {
        kept.add(safeguard.field());
        rule = next;
      }
    }
    List<FieldFault> faults = kept.isEmpty() ? List.of() : rule.faults();
    if (!faults.isEmpty()) {
      throw ProblemException.refused(
          Problem.Code.RULE_INVALID,
          "the rule of namespace %s is not valid with what it keeps of the stored one (%s): %s; put the rule with another value for the kept field, or with null to clear it"
              .formatted(
                  stored.name(),
                  String.join(", ", kept),
                  faults.stream()
                      .map(fault -> fault.field() + " " + fault.detail())
                      .collect(joining("; "))),
          faults);
    }
    return new MergedRule(rule, List.copyOf(kept));
  }
}
