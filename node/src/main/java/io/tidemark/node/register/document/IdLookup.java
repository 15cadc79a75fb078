package io.tidemark.node.register.document;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Document;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.template.UnreadableIdException;
import java.util.Optional;

/** Finds the documents of a namespace by their IDs. */
public record IdLookup(View view, NamespaceRecord namespace, SequencePrinting printing) {

  /** One of the IDs of an entry in the register. */
  public record Found(String id, Document entry, int index) {}

  /**
   * Looks for an ID in what this node has applied. Only the exact spelling counts, because a newer
   * template could give any other a different meaning.
   */
  static Optional<Found> findLocal(
      ClusterState state,
      SequencePrinting printing,
      TenantId tenant,
      NamespaceName name,
      String id) {
    return state
        .ungated()
        .readLocal(view ->
            usable(view, tenant, name)
                .flatMap(stored -> new IdLookup(view, stored, printing).find(id)));
  }

  /** Returns a namespace, unless it is deleted or this node doesn't know its time zone. */
  public static Optional<NamespaceRecord> usable(View view, TenantId tenant, NamespaceName name) {
    NamespaceRecord stored = StoredNamespaces.find(view, tenant, name);
    SequenceRule rule = stored == null ? null : stored.rule().sequence();
    return Optional.ofNullable(stored)
        .filter(_ -> rule == null || PeriodCalendar.of(rule).isPresent());
  }

  /** Returns a typed ID as the namespace prints it. Refuses one that is ambiguous or mistyped. */
  String printed(String text) {
    if (namespace.rule().sequence() == null) {
      return text.strip();
    }
    try {
      return new SequenceIds(namespace, printing).read(text).id();
    } catch (UnreadableIdException e) {
      throw ProblemException.refused(
          e.resemblesId() ? Problem.Code.ID_INVALID : Problem.Code.DOCUMENT_NOT_FOUND,
          "'%s' names no document of namespace %s: it %s"
              .formatted(text, namespace.name(), e.getMessage()));
    }
  }

  /** Returns the document of a typed ID, or refuses the request. */
  Found require(String text) {
    String id = printed(text);
    return find(id)
        .orElseThrow(() ->
            ProblemException.refused(
                Problem.Code.DOCUMENT_NOT_FOUND,
                "namespace %s has no document with the ID '%s'; check the ID and the namespace, or import the document if another system issued it"
                    .formatted(namespace.name(), id)));
  }

  /** Returns the document of a typed ID, unless the ID is unknown, ambiguous or mistyped. */
  public Optional<Found> findTyped(String text) {
    try {
      return find(printed(text));
    } catch (ProblemException _) {
      return Optional.empty();
    }
  }

  /** Returns the document that prints exactly this ID. */
  Optional<Found> find(String id) {
    if (namespace.rule().sequence() != null) {
      return new SequenceIds(namespace, printing).exact(id).flatMap(this::inSequence);
    }
    for (Register.Owner owner : Register.byId(view, namespace.tenant(), id)) {
      Document entry = owner.document();
      if (entry != null
          && owner.namespace().number() == namespace.number()
          && entry.ids().contains(id)) {
        return Optional.of(new Found(id, entry, entry.ids().indexOf(id)));
      }
    }
    return Optional.empty();
  }

  private Optional<Found> inSequence(SequenceIds.Match match) {
    LineKey line = Lines.key(view, namespace, match.series(), match.label());
    Document entry = line == null ? null : Register.byValue(view, namespace, line, match.value());
    if (entry == null) {
      return Optional.empty();
    }
    // The document with this value may print another series, date or template.
    long step = entry.range().step();
    IdRange one = new IdRange(match.value(), match.value() + step, step);
    String id =
        printing.ids(namespace, entry.label(), one, entry.epoch(), entry.details()).getFirst();
    int index = (int) ((match.value() - entry.range().first()) / step);
    return id.equals(match.id()) ? Optional.of(new Found(id, entry, index)) : Optional.empty();
  }
}
