package io.tidemark.node.register.event;

import static io.tidemark.node.log.EventLines.value;

import io.tidemark.access.Permission;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.event.EventText;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.register.Document;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.register.document.IdLookup;
import io.tidemark.node.register.gap.GapPrinting;
import io.tidemark.node.service.request.Caller;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Ties events to documents. An event stores raw numbers, and no refs, because it can't be erased.
 * This looks both up in the register, as far as the caller may read it. Used by one thread, within
 * one read.
 */
final class EventIds {

  /** These span all numbers from a principal's first to its last, and so also those of others. */
  private static final Set<String> SUMMARIES = Set.of("ids.issued", "documents.imported");

  private static final Set<String> OTHER_ACTIONS =
      Set.of(
          "document.cancelled",
          "document.overwritten",
          "documents.updated",
          "ref.erased",
          "gap.explained");

  /** The numbers of one namespace that an event is about, as its fields give them. */
  private record Span(NamespaceRecord namespace, String fields) {

    String series() {
      return value(fields, "series");
    }

    PeriodLabel label() {
      return new PeriodLabel(value(fields, "period"));
    }

    boolean hasValues() {
      return !value(fields, "number").isEmpty() || !value(fields, "first").isEmpty();
    }

    /** Returns the {@code first} or the {@code last} value. */
    long end(String which) {
      String only = value(fields, "number");
      return Long.parseLong(only.isEmpty() ? value(fields, which) : only);
    }

    /** Returns the {@code first} or the {@code last} ID outside sequences; may be empty. */
    String id(String which) {
      String only = value(fields, "id");
      return only.isEmpty() ? value(fields, which + "_id") : only;
    }
  }

  /**
   * A span as it is printed.
   *
   * @param ref empty unless the span is one document
   */
  private record Printed(NamespaceName namespace, String first, String last, String ref) {}

  /** One end of a span. */
  private record End(String id, String ref) {}

  /** What a text names in a namespace. */
  private record Query(NamespaceName namespace, String text) {}

  private final View view;
  private final Caller caller;
  private final SequencePrinting printing;
  private final Map<String, Optional<NamespaceRecord>> namespaces = new HashMap<>();
  private final Map<Query, List<IdLookup.Found>> named = new HashMap<>();

  EventIds(View view, Caller caller, SequencePrinting printing) {
    this.view = view;
    this.caller = caller;
    this.printing = printing;
  }

  /** Returns an event of the caller's tenant, with the field {@code ids} if it has any. */
  EventService.Event addTo(EventRecord event) {
    List<EventText> ids =
        spans(event).stream()
            .flatMap(span -> printed(span).stream())
            .map(each ->
                new EventText()
                    .put("namespace", each.namespace().value())
                    .put("first", each.first())
                    .put("last", each.last())
                    .putIfAny("ref", each.ref()))
            .toList();
    EventService.Event stored = EventService.Event.of(event);
    if (ids.isEmpty()) {
      return stored;
    }
    String open = stored.line().substring(0, stored.line().length() - 1);
    String field = new EventText().put("ids", ids).toString().substring(1);
    return new EventService.Event(stored.id(), open + "," + field);
  }

  /** Returns whether an event of the caller's tenant is about an ID, a ref or a transaction. */
  boolean isAbout(EventRecord event, String text) {
    if (value(event, "action").startsWith("compensation.")) {
      String transaction = value(event, "transaction");
      return transaction.equals(text) || hasRef(transaction, text);
    }
    if (isOfTransaction(event) && hasRef(value(event, "object"), text)) {
      return true;
    }
    for (Span span : spans(event)) {
      if (documents(span.namespace(), text).stream().anyMatch(found -> has(event, span, found))) {
        return true;
      }
      // Missing numbers and the refs of transactions have no index.
      if ((isOfTransaction(event) || value(event, "action").equals("gap.explained"))
          && printed(span)
              .filter(ids -> List.of(ids.first(), ids.last(), ids.ref()).contains(text))
              .isPresent()) {
        return true;
      }
    }
    return false;
  }

  private boolean hasRef(String transaction, String ref) {
    TransactionRecord row =
        TransactionKey.isId(transaction)
            ? view.table(TransactionRecord.TABLE)
                .get(new TransactionKey(caller.tenant(), transaction))
            : null;
    return row != null
        && row.opening().ref().equals(ref)
        && caller.mayReach(row.scope(), Permission.READ);
  }

  private List<IdLookup.Found> documents(NamespaceRecord namespace, String text) {
    return named.computeIfAbsent(
        new Query(namespace.name(), text),
        _ -> {
          Optional<IdLookup.Found> byRef =
              Optional.ofNullable(Register.byRef(view, namespace, text))
                  .filter(entry -> !entry.ref().isEmpty()) // An erased ref leads nowhere.
                  .map(entry ->
                      new IdLookup.Found(
                          entry.ids().isEmpty() ? "" : entry.ids().getFirst(), entry, 0));
          return Stream.concat(byRef.stream(), lookup(namespace).findTyped(text).stream()).toList();
        });
  }

  private boolean has(EventRecord event, Span span, IdLookup.Found found) {
    Document entry = found.entry();
    if (!span.hasValues()) {
      return isOfTransaction(event)
          ? entry.transaction().equals(value(event, "object"))
          : !found.id().isEmpty() && found.id().equals(span.id("first"));
    }
    long number = entry.range().valueAt(found.index());
    return span.end("first") <= number
        && number <= span.end("last")
        && span.label().equals(entry.label())
        && (!Lines.areBySeries(span.namespace()) || span.series().equals(entry.details().series()))
        && (!SUMMARIES.contains(value(event, "action"))
            || entry.by().isEmpty()
            || PersonRecord.resolve(view, value(event, "principal"))
                .equals(PersonRecord.resolve(view, entry.by())));
  }

  private static boolean isOfTransaction(EventRecord event) {
    return value(event, "action").startsWith("transaction.");
  }

  private List<Span> spans(EventRecord event) {
    List<Span> spans = new ArrayList<>();
    String line = event.line();
    String action = value(event, "action");
    if (isOfTransaction(event)) {
      String start = "{\"namespace\":";
      for (int at = line.indexOf(start); at >= 0; at = line.indexOf(start, at + 1)) {
        String item = line.substring(at, line.indexOf('}', at));
        readable(value(item, "namespace")).ifPresent(each -> spans.add(new Span(each, item)));
      }
    } else if (SUMMARIES.contains(action) || OTHER_ACTIONS.contains(action)) {
      String facts = line.substring(line.indexOf("\"outcome\":")); // Without the event's own id.
      readable(value(event, "object")).ifPresent(each -> spans.add(new Span(each, facts)));
    }
    return spans;
  }

  private Optional<NamespaceRecord> readable(String name) {
    return namespaces.computeIfAbsent(
        name,
        _ ->
            IdLookup.usable(view, caller.tenant(), new NamespaceName(name))
                .filter(namespace -> caller.may(Permission.READ, namespace.name())));
  }

  private Optional<Printed> printed(Span span) {
    return end(span, "first")
        .flatMap(first ->
            end(span, "last")
                .map(last ->
                    new Printed(
                        span.namespace().name(),
                        first.id(),
                        last.id(),
                        first.equals(last) ? first.ref() : "")));
  }

  /** Returns nothing if the number is neither a document nor in a gap, as after the retention. */
  private Optional<End> end(Span span, String which) {
    NamespaceRecord namespace = span.namespace();
    if (!span.hasValues()) {
      return Optional.of(span.id(which))
          .filter(id -> !id.isEmpty())
          .map(id ->
              new End(
                  id,
                  lookup(namespace).findTyped(id).map(found -> found.entry().ref()).orElse("")));
    }
    LineKey line = Lines.key(view, namespace, span.series(), span.label());
    if (line == null) {
      return Optional.empty();
    }
    long number = span.end(which);
    Document entry = Register.byValue(view, namespace, line, number);
    if (entry != null) {
      long step = entry.range().step();
      IdRange one = new IdRange(number, number + step, step);
      List<String> ids =
          printing.ids(namespace, entry.label(), one, entry.epoch(), entry.details());
      return Optional.of(new End(ids.getFirst(), entry.ref()));
    }
    return Optional.ofNullable(
            view.table(GapRecord.TABLE).get(new RangeKey(line, span.end("first"))))
        .map(gap ->
            new GapPrinting(view, namespace, printing)
                .gap(span.series(), span.label(), number, gap))
        .map(gap -> new End(gap.first(), ""));
  }

  private IdLookup lookup(NamespaceRecord namespace) {
    return new IdLookup(view, namespace, printing);
  }
}
