package io.tidemark.node.random;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.register.document.DocumentService.Document;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks the dates of the gapless sequences that have always been chronological. One that has
 * imported new documents is exempt, because another system's dates may be in any order.
 */
final class Chronology {

  private final Set<NamespaceKey> exempt = ConcurrentHashMap.newKeySet();

  void applied(Envelope envelope, Outcome outcome) {
    if (outcome instanceof NamespaceOutcome.NamespacePut put && !isChronological(put.namespace())) {
      exempt.add(put.namespace().key());
    } else if (outcome instanceof RegisterOutcome.Imported imported
        && imported.imported() > 0
        && envelope.command() instanceof RegisterCommand.Import command) {
      exempt.add(new NamespaceKey(envelope.tenant(), command.namespace()));
    }
  }

  void check(NamespaceRecord namespace, List<Document> documents) {
    if (!isChronological(namespace) || exempt.contains(namespace.key())) {
      return;
    }
    boolean bySeries = Objects.requireNonNull(namespace.rule().sequence()).hasSeriesLines();
    Map<List<String>, Document> lastOfLine = new HashMap<>();
    for (Document document :
        documents.stream()
            .sorted(Comparator.comparingLong(each -> each.value().orElseThrow()))
            .toList()) {
      Document before =
          lastOfLine.put(List.of(document.period(), bySeries ? document.series() : ""), document);
      if (before != null && dayOf(document).isBefore(dayOf(before))) {
        throw new Violation(
            "chronological invoices stay in order", "%s follows %s".formatted(document, before));
      }
    }
  }

  private static boolean isChronological(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    return rule != null && namespace.isGapless() && rule.numbering().chronological();
  }

  private static LocalDate dayOf(Document document) {
    return Objects.requireNonNull(document.date()).day();
  }
}
