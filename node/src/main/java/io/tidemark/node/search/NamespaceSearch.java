package io.tidemark.node.search;

import io.tidemark.access.Permission;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Document;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.node.decode.DecodingService;
import io.tidemark.node.decode.Reading;
import io.tidemark.node.decode.Reading.Owner;
import io.tidemark.node.document.DocumentPrinting;
import io.tidemark.node.document.DocumentService;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.search.SearchService.Match;
import io.tidemark.node.service.request.Caller;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Looks a text up as an ID, a ref and a document's number. No index spans the namespaces for the
 * last two, so each namespace costs a point lookup. Used by one thread, within one read.
 */
final class NamespaceSearch {

  private static final int NAMESPACES_MAX = 200_000;

  /** Lookups of a ref; each form of the text needs one in each namespace. */
  private static final int REFS_MAX = 200_000;

  /** Namespaces and number lines in which a number is looked up. */
  private static final int NUMBERS_MAX = 5_000;

  private final View view;
  private final Caller caller;
  private final DecodingService decoding;
  private final SequencePrinting printing;
  private final String text;
  private final Map<String, RequestHash> refs = new LinkedHashMap<>();
  private final OptionalLong number;
  private final TemplateSieve sieve;
  private final Effort namespaces = new Effort(NAMESPACES_MAX);
  private final Effort refLookups = new Effort(REFS_MAX);
  private final Effort numberLookups = new Effort(NUMBERS_MAX);

  private final Map<List<Object>, Match.OfDocument> documents = new LinkedHashMap<>();
  private final List<Match.OfId> reserved = new ArrayList<>();
  private final List<Match.OfId> wellFormed = new ArrayList<>();
  private final Set<String> transactions = new LinkedHashSet<>();

  /**
   * Prepares a search.
   *
   * @param forms the text as it was pasted, and then with less and less around it
   */
  NamespaceSearch(
      View view,
      Caller caller,
      DecodingService decoding,
      SequencePrinting printing,
      List<String> forms) {
    this.view = view;
    this.caller = caller;
    this.decoding = decoding;
    this.printing = printing;
    this.text = forms.getFirst();
    this.sieve = new TemplateSieve(forms);
    forms.forEach(form -> refs.put(form, RefKey.hashOf(form)));
    this.number =
        forms.getLast().matches("[0-9]{1,18}")
            ? OptionalLong.of(Long.parseLong(forms.getLast()))
            : OptionalLong.empty();
  }

  /** Searches one namespace, if it exists. */
  void within(NamespaceName name) {
    NamespaceRecord namespace = stored(name);
    if (namespace != null) {
      byRef(namespace);
      if (caller.may(Permission.READ, name)) {
        byRule(namespace);
        byNumber(namespace);
      }
    }
  }

  /** Searches the namespaces of the caller's tenant. */
  void everywhere() {
    if (caller.may(Permission.READ, null)) {
      decoding.byFormat(view, caller, text).forEach(this::addByFormat);
    } else if (!caller.may(Permission.ISSUE, null)) {
      return;
    }
    view.table(NamespaceRecord.TABLE)
        .scanGroup(
            NamespaceKey.first(caller.tenant()),
            key -> key.tenant().equals(caller.tenant()),
            (key, namespace) -> {
              // A sequence that isn't frozen has issued nothing.
              if (namespace.isFrozen()) {
                byRef(namespace);
                if (namespace.rule().sequence() != null
                    && caller.may(Permission.READ, key.name())) {
                  if (sieve.passes(namespace) && numberLookups.take()) {
                    byRule(namespace);
                  }
                  byNumber(namespace);
                }
              }
              return documents.size() <= SearchService.MATCHES_MAX && namespaces.take();
            });
  }

  Collection<Match.OfDocument> documents() {
    return documents.values();
  }

  /** Returns the IDs that a node or a transaction is known to have reserved. */
  List<Match.OfId> reserved() {
    return reserved;
  }

  /** Returns the readings that only the form of the text supports. */
  List<Match.OfId> wellFormed() {
    return wellFormed;
  }

  /** Returns the ids of the transactions whose UUID the text spells in some way. */
  Set<String> transactions() {
    return transactions;
  }

  boolean isComplete() {
    return sieve.isComplete()
        && !namespaces.isExceeded()
        && !refLookups.isExceeded()
        && !numberLookups.isExceeded();
  }

  private @Nullable NamespaceRecord stored(NamespaceName name) {
    return view.table(NamespaceRecord.TABLE).get(new NamespaceKey(caller.tenant(), name));
  }

  private void addByFormat(Reading reading) {
    Owner owner = ReadingParts.of(text, reading).owner();
    if (owner == null) {
      wellFormed.add(new Match.OfId(null, reading));
    } else if (owner.namespace().isPresent()) {
      byRule(Objects.requireNonNull(stored(owner.namespace().get())));
    } else {
      owner.transaction().ifPresent(transaction -> transactions.add(transaction.id()));
    }
  }

  private void byRef(NamespaceRecord namespace) {
    if (refLookups.isExceeded()
        || namespace.deleted()
        || !(caller.may(Permission.READ, namespace.name())
            || caller.may(Permission.ISSUE, namespace.name()))) {
      return;
    }
    refs.forEach(
        (ref, hash) -> {
          RefKey key = new RefKey(namespace.tenant(), namespace.number(), hash);
          if (refLookups.take() && view.table(RefRecord.TABLE).get(key) != null) {
            Document entry = Register.byRef(view, namespace, ref);
            // The hash of an erased ref remains, but must not lead to the document.
            if (entry != null && !entry.ref().isEmpty()) {
              add(namespace, entry, 0, null);
            }
          }
        });
  }

  private void byRule(NamespaceRecord namespace) {
    Reading reading = decoding.byRule(view, caller, namespace, text).orElse(null);
    if (reading == null) {
      return;
    }
    ReadingParts parts = ReadingParts.of(text, reading);
    if (parts.owner() == null || namespace.deleted() || !addRegistered(namespace, parts, reading)) {
      boolean isKnown = parts.owner() != null || parts.origin().isPresent();
      (isKnown ? reserved : wellFormed).add(new Match.OfId(namespace.name(), reading));
    }
  }

  /** Adds the document of an ID, and returns whether it has one. */
  private boolean addRegistered(NamespaceRecord namespace, ReadingParts parts, Reading reading) {
    Reading.Value value = parts.number();
    if (value != null) {
      LineKey line = Lines.key(view, namespace, parts.series(), new PeriodLabel(parts.period()));
      return line != null && addValue(namespace, line, value.value(), reading);
    }
    for (Register.Owner owner : Register.byId(view, caller.tenant(), parts.id())) {
      Document entry = owner.document();
      if (entry != null && owner.namespace().name().equals(namespace.name())) {
        add(namespace, entry, entry.ids().indexOf(parts.id()), reading);
        return true;
      }
    }
    return false;
  }

  /** Finds INV-2026-004711 for 4711, in every period and series. */
  private void byNumber(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    if (number.isEmpty()
        || rule == null
        || rule.template() == null
        || namespace.deleted()
        || !numberLookups.take()
        || Objects.requireNonNull(rule.compiled()).isOpaque()) {
      return;
    }
    if (Lines.areBySeries(namespace)) {
      SeriesRecord.scan(
          view,
          namespace,
          null,
          (_, series) -> {
            inPeriods(namespace, series.number());
            return numberLookups.take();
          });
    } else {
      inPeriods(namespace, namespace.number());
    }
  }

  private void inPeriods(NamespaceRecord namespace, long counter) {
    long value = number.getAsLong();
    view.table(LineRecord.TABLE)
        .scanGroup(
            new LineKey(namespace.tenant(), counter, PeriodLabel.NONE),
            key -> key.tenant().equals(namespace.tenant()) && key.namespaceNumber() == counter,
            (key, line) -> {
              if (value < line.highWaterMark()) {
                addValue(namespace, key, value, null);
              }
              return documents.size() <= SearchService.MATCHES_MAX && numberLookups.take();
            });
  }

  private boolean addValue(
      NamespaceRecord namespace, LineKey line, long value, @Nullable Reading reading) {
    Document entry = Register.byValue(view, namespace, line, value);
    if (entry != null) {
      add(
          namespace,
          entry,
          (int) ((value - entry.range().first()) / entry.range().step()),
          reading);
    }
    return entry != null;
  }

  private void add(NamespaceRecord namespace, Document entry, int index, @Nullable Reading known) {
    DocumentService.Document document =
        new DocumentPrinting(view, namespace, printing, caller).at(entry, index);
    Reading reading = known;
    if (known == null && caller.may(Permission.READ, namespace.name())) {
      reading = decoding.byRule(view, caller, namespace, document.id()).orElse(null);
    }
    documents.putIfAbsent(
        List.of(namespace.name(), document.id()),
        new Match.OfDocument(namespace.name(), document, reading));
  }
}
