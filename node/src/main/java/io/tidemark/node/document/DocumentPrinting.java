package io.tidemark.node.document;

import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Document;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IdRange;
import io.tidemark.node.document.DocumentService.State;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.period.Period;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Converts the entries of one namespace's register to documents, one per ID. */
public record DocumentPrinting(View view, NamespaceRecord namespace, SequencePrinting printing) {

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
    boolean sequence = entry.ids().isEmpty();
    IdRange range = entry.range();
    List<String> ids =
        sequence
            ? printing.ids(
                namespace,
                entry.label(),
                new IdRange(range.valueAt(from), range.valueAt(to), range.step()),
                entry.epoch(),
                entry.details())
            : entry.ids().subList(from, to);
    DocumentDate date = date(entry);
    String by = PersonRecord.resolve(view, entry.by());
    List<DocumentService.Document> documents = new ArrayList<>(ids.size());
    for (int i = 0; i < ids.size(); i++) {
      documents.add(
          new DocumentService.Document(
              ids.get(i),
              sequence ? OptionalLong.of(range.valueAt(from + (long) i)) : OptionalLong.empty(),
              ref,
              entry.transaction(),
              entry.details().series(),
              entry.label().value(),
              date,
              state(entry),
              Instant.ofEpochMilli(entry.issuedMillis()),
              by));
    }
    return documents;
  }

  /** Returns the stored date, or else the day of issue. */
  public DocumentDate date(Document entry) {
    String stored = entry.details().date();
    return stored.isEmpty()
        ? new DocumentDate(dayOfIssue(entry), OptionalInt.empty())
        : DocumentDate.parse(stored)
            .orElseGet(
                () ->
                    new DocumentDate(LocalDate.parse(entry.details().day()), OptionalInt.empty()));
  }

  /**
   * A late commit or an import can happen outside the number's period. The day is then moved into
   * the period, because it would contradict the ID, and an export of it could not be imported.
   */
  private LocalDate dayOfIssue(Document entry) {
    SequenceRule rule = namespace.rule().sequence();
    LocalDate day =
        LocalDate.ofInstant(
            Instant.ofEpochMilli(entry.issuedMillis()),
            rule == null ? ZoneOffset.UTC : ZoneId.of(rule.periods().zone()));
    Optional<Period> period =
        rule == null || !rule.resets()
            ? Optional.empty()
            : Period.parse(rule.recurrence(), entry.label().value());
    if (period.isEmpty()) {
      return day;
    }
    LocalDate first = period.get().firstDay();
    LocalDate last = period.get().next().firstDay().minusDays(1);
    LocalDate notAfter = day.isAfter(last) ? last : day;
    return notAfter.isBefore(first) ? first : notAfter;
  }
}
