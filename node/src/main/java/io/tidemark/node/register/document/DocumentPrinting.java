package io.tidemark.node.register.document;

import io.tidemark.access.Permission;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Document;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.period.DocumentDates;
import io.tidemark.node.issue.support.SequencePrinter;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.register.document.DocumentService.Cancellation;
import io.tidemark.node.register.document.DocumentService.Correction;
import io.tidemark.node.register.document.DocumentService.Link;
import io.tidemark.node.register.document.DocumentService.State;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.Caller;
import io.tidemark.period.Period;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Converts the entries of one namespace's register to documents, one per ID, as a caller may see
 * them. It caches what the entries of a page have in common. Not thread-safe.
 */
public final class DocumentPrinting {

  private record Format(int templateVersion, long epoch) {}

  private final View view;
  private final NamespaceRecord namespace;
  private final SequencePrinting printing;
  private final Caller caller;
  private final boolean hasCorrections;
  private final Map<Format, SequencePrinter> printers = new HashMap<>();
  private final Map<PeriodLabel, @Nullable Period> periods = new HashMap<>();
  private final Map<String, String> principals = new HashMap<>();

  public DocumentPrinting(
      View view, NamespaceRecord namespace, SequencePrinting printing, Caller caller) {
    this.view = view;
    this.namespace = namespace;
    this.printing = printing;
    this.caller = caller;
    this.hasCorrections = Corrections.existIn(view, namespace);
  }

  /** Returns the document of one of an entry's IDs. */
  public DocumentService.Document at(Document entry, int index) {
    return documents(entry, index, index + 1).getFirst();
  }

  static State state(Document entry) {
    return entry.cancelled() ? State.CANCELLED : State.ISSUED;
  }

  /** Returns the document of a ref's record. */
  DocumentService.Document ofRef(String ref, RefRecord record) {
    return ofRef(ref, Document.of(namespace, RefKey.of(namespace, ref), record));
  }

  /** Returns the document with the caller's ref, because the stored one may have been erased. */
  DocumentService.Document ofRef(String ref, Document entry) {
    return documents(entry, ref, 0, 1).getFirst();
  }

  /** Returns the documents of an entry from one offset up to, but not including, another. */
  List<DocumentService.Document> documents(Document entry, int from, int to) {
    return documents(entry, entry.ref(), from, to);
  }

  private List<DocumentService.Document> documents(Document entry, String ref, int from, int to) {
    DocumentDate date = date(entry);
    Cancellation cancellation = cancellation(entry);
    Link corrects = corrects(entry);
    List<DocumentService.Document> documents = new ArrayList<>(to - from);
    for (int i = from; i < to; i++) {
      OptionalLong value =
          entry.ids().isEmpty() ? OptionalLong.of(entry.range().valueAt(i)) : OptionalLong.empty();
      String id = value.isPresent() ? print(entry, value.getAsLong()) : entry.ids().get(i);
      documents.add(
          new DocumentService.Document(
              id,
              value,
              ref,
              entry.transaction(),
              entry.details().series(),
              entry.label().value(),
              date,
              state(entry),
              Instant.ofEpochMilli(entry.issuedMillis()),
              principal(entry.by()),
              cancellation,
              corrects,
              hasCorrections ? correctedBy(id) : List.of()));
    }
    return documents;
  }

  @Nullable DocumentDate date(Document entry) {
    return DocumentDates.of(namespace, entry);
  }

  private String print(Document entry, long value) {
    int version = entry.details().templateVersion();
    SequenceRule rule = namespace.sequenceAt(version);
    SequencePrinter printer =
        printers.computeIfAbsent(
            new Format(version, entry.epoch()),
            _ -> printing.inEpoch(entry.epoch()).of(namespace.tenant(), namespace.name(), rule));
    Period period =
        periods.computeIfAbsent(entry.label(), label -> SequencePrinting.periodOf(rule, label));
    return printer.with(entry.details()).print(period, value);
  }

  /** A caller that may only issue doesn't learn who else does. */
  private String principal(String stored) {
    return principals.computeIfAbsent(
        stored,
        _ ->
            caller.may(Permission.READ, namespace.name())
                ? PersonRecord.resolve(view, stored)
                : "");
  }

  private @Nullable Cancellation cancellation(Document entry) {
    if (!entry.cancelled()) {
      return null;
    }
    var stored = Register.cancellation(view, namespace, entry);
    return stored == null
        ? new Cancellation(entry.reason(), null, "")
        : new Cancellation(
            entry.reason(), Instant.ofEpochMilli(stored.millis()), principal(stored.by()));
  }

  private @Nullable Link corrects(Document entry) {
    DocumentId target = entry.details().corrects();
    return target != null && caller.mayReadOrIssue(target.namespace())
        ? new Link(target.namespace(), target.id(), target.namespace().equals(namespace.name()))
        : null;
  }

  private List<Correction> correctedBy(String id) {
    List<Correction> links = new ArrayList<>();
    for (Register.Correction correction : Register.correctionsOf(view, namespace, id)) {
      NamespaceRecord other = correction.namespace();
      Document entry = correction.document();
      if (caller.mayReadOrIssue(other.name())) {
        List<String> ids =
            entry.ids().isEmpty()
                ? printing.ids(other, entry.label(), entry.range(), entry.epoch(), entry.details())
                : entry.ids();
        ids.forEach(each -> links.add(new Correction(other.name(), each, state(entry))));
      }
    }
    return links;
  }
}
