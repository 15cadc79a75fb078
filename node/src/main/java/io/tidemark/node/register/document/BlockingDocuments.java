package io.tidemark.node.register.document;

import io.tidemark.access.Permission;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Position;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.period.Placement;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Finds the document because of which a chronological sequence has refused a date. Blocks. */
public record BlockingDocuments(ClusterState state, SequencePrinting printing) {

  /** It is the last of its line, unless an import has recorded dates out of order. */
  private static final int ROWS_MAX = 1_000;

  /**
   * Returns the problem with the ID of that document, or empty if none is found.
   *
   * @param date the date of the request; null for today
   */
  public Optional<Problem> named(
      Problem problem,
      Caller caller,
      NamespaceName name,
      @Nullable DocumentDate date,
      String series) {
    try {
      return state
          .read(view -> find(view, caller, name, date, series))
          .map(id ->
              Problem.refused(
                  problem.code(),
                  "document %s has a later date: %s".formatted(id, problem.detail())));
    } catch (ProblemException e) {
      return Optional.empty(); // The refusal is certain, and must not turn into another error.
    }
  }

  private Optional<String> find(
      View view, Caller caller, NamespaceName name, @Nullable DocumentDate date, String series) {
    NamespaceRecord namespace = StoredNamespaces.require(view, caller.tenant(), name);
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null
        || !rule.numbering().chronological()
        || (isOpaque(rule) && !caller.may(Permission.READ, name))) {
      return Optional.empty();
    }
    Placement refused =
        Placement.of(namespace, date, series, view.cluster().replicatedTimeMillis(), true)
            .orThrow();
    PeriodLabel label = refused.span().label();
    LineKey key = Lines.key(view, namespace, series, label);
    LineRecord line = key == null ? null : view.table(LineRecord.TABLE).get(key);
    if (line == null || line.lastDay().compareTo(refused.details().day()) <= 0) {
      return Optional.empty();
    }
    List<String> ids = new ArrayList<>();
    AtomicInteger rows = new AtomicInteger();
    Register.scanBackward(
        view,
        namespace,
        Lines.areBySeries(namespace) ? series : null,
        label,
        Position.END,
        (_, document) -> {
          if (document != null
              && (document.details().documentDay().equals(line.lastDay())
                  || document.details().day().equals(line.lastDay()))) {
            ids.addAll(
                printing.ids(
                    namespace, label, document.range(), document.epoch(), document.details()));
          }
          return ids.isEmpty() && rows.incrementAndGet() < ROWS_MAX;
        });
    return ids.stream().findFirst();
  }

  private static boolean isOpaque(SequenceRule rule) {
    Template template = rule.compiled();
    return template != null && template.isOpaque();
  }
}
