package io.tidemark.node.search;

import io.tidemark.access.Permission;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.layout.CopiedText;
import io.tidemark.node.decode.DecodingService;
import io.tidemark.node.decode.Reading;
import io.tidemark.node.document.DocumentService;
import io.tidemark.node.event.EventService;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.ScanThread;
import io.tidemark.node.search.SearchService.Found;
import io.tidemark.node.search.SearchService.Match;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.transaction.TransactionPrinting;
import io.tidemark.node.transaction.TransactionStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Searches the replicated state after one linearizable read. */
public final class SearchService {

  /** The most matches in a result. */
  public static final int MATCHES_MAX = 50;

  /** How many transactions are compared with a ref, which has no index. */
  private static final int TRANSACTIONS_MAX = 20_000;

  private final ClusterState state;
  private final ScanThread scans;
  private final DecodingService decoding;
  private final SequencePrinting printing;

  public SearchService(
      ClusterState state, ScanThread scans, DecodingService decoding, SequencePrinting printing) {
    this.state = state;
    this.scans = scans;
    this.decoding = decoding;
    this.printing = printing;
  }

  /**
   * Looks a text up as an ID, a document's number, a ref, a transaction id and a request id. What
   * the caller may not read is treated as if it didn't exist.
   *
   * @param namespace the only namespace to look in; empty for all
   */
  public Found find(RequestContext context, String text, Optional<NamespaceName> namespace) {
    state.catchUp();
    return scans.run(
        context.caller(),
        () -> state.readLocal(view -> find(view, context.caller(), text, namespace)));
  }

  private Found find(View view, Caller caller, String text, Optional<NamespaceName> namespace) {
    // A ref may itself have blanks or quotes around it, so the text is also tried as it is.
    List<String> forms =
        Stream.concat(Stream.of(text, text.strip()), CopiedText.forms(text).stream())
            .filter(form -> !form.isEmpty())
            .distinct()
            .toList();
    if (forms.isEmpty()) {
      return new Found(List.of(), List.of(), true);
    }
    NamespaceSearch ids = new NamespaceSearch(view, caller, decoding, printing, forms);
    namespace.ifPresentOrElse(ids::within, ids::everywhere);
    List<Match> matches = new ArrayList<>(ids.documents());
    Stream.concat(forms.stream(), ids.transactions().stream())
        .distinct()
        .filter(TransactionKey::isId)
        .map(id -> view.table(TransactionRecord.TABLE).get(new TransactionKey(caller.tenant(), id)))
        .filter(
            row ->
                row != null
                    && isIn(row, namespace)
                    && mayRead(caller, row, Permission.READ, Permission.ISSUE))
        .forEach(row -> matches.add(match(view, caller, row)));

    // What has no index is scanned only if the lookups found nothing.
    Effort transactions = new Effort(TRANSACTIONS_MAX);
    if (matches.isEmpty() && caller.may(Permission.READ, namespace.orElse(null))) {
      view.table(TransactionRecord.TABLE)
          .scanUnordered(
              new TransactionKey(caller.tenant(), TransactionKey.ID_LOWEST),
              null,
              key -> key.tenant().equals(caller.tenant()),
              (_, row) -> {
                if (forms.contains(row.opening().ref())
                    && isIn(row, namespace)
                    && mayRead(caller, row, Permission.READ)) {
                  matches.add(match(view, caller, row));
                }
                return matches.size() <= MATCHES_MAX && transactions.take();
              });
    }
    boolean mayAudit = caller.may(Permission.AUDIT, null);
    EventSearch events = new EventSearch(view, caller);
    if (matches.isEmpty()
        && mayAudit
        && namespace.isEmpty()
        && events.addRequest(forms.getLast())) {
      matches.add(new Match.OfRequest(forms.getLast()));
    }

    matches.addAll(ids.reserved());
    if (matches.isEmpty()) {
      matches.addAll(ids.wellFormed());
    }
    List<Match> shown = matches.stream().limit(MATCHES_MAX).toList();
    if (mayAudit) {
      shown.forEach(match -> addEvents(events, text, match));
    }
    return new Found(
        shown,
        events.events(),
        shown.size() == matches.size()
            && ids.isComplete()
            && !transactions.isExceeded()
            && events.isComplete());
  }

  private static void addEvents(EventSearch events, String text, Match match) {
    switch (match) {
      case Match.OfDocument found -> events.addDocument(found.namespace(), found.document());
      case Match.OfTransaction found -> events.addTransaction(found.transaction().id());
      case Match.OfId found -> {
        NamespaceName namespace = found.namespace();
        if (namespace != null) {
          events.addId(namespace, ReadingParts.of(text, found.reading()));
        }
      }
      case Match.OfRequest _ -> {} // It was found by its events.
    }
  }

  private Match match(View view, Caller caller, TransactionRecord row) {
    return new Match.OfTransaction(
        new TransactionPrinting(printing).status(view, caller, row, true));
  }

  private static boolean isIn(TransactionRecord row, Optional<NamespaceName> namespace) {
    return namespace.isEmpty()
        || row.items().stream().anyMatch(item -> item.namespace().equals(namespace.get()));
  }

  /** Returns whether the caller has one of the permissions in each namespace of a transaction. */
  private static boolean mayRead(Caller caller, TransactionRecord row, Permission... anyOf) {
    return Stream.of(anyOf).anyMatch(permission -> caller.may(permission, null))
        && row.items().stream()
            .allMatch(
                item ->
                    Stream.of(anyOf)
                        .anyMatch(permission -> caller.may(permission, item.namespace())));
  }

  /**
   * The result of a search.
   *
   * @param events the events of the matches, newest first
   * @param complete false if a limit ended the search early
   */
  public record Found(List<Match> matches, List<EventService.Event> events, boolean complete) {}

  /** One thing that the text stands for. */
  public sealed interface Match {

    /** An ID that is not a document. Its namespace is null if the ID doesn't reveal it. */
    record OfId(@Nullable NamespaceName namespace, Reading reading) implements Match {}

    /**
     * A document. If the caller may only issue in its namespace, the document has no principal, and
     * the reading is null.
     */
    record OfDocument(
        NamespaceName namespace, DocumentService.Document document, @Nullable Reading reading)
        implements Match {}

    /** A transaction. */
    record OfTransaction(TransactionStatus transaction) implements Match {}

    /** A request that caused events. */
    record OfRequest(String id) implements Match {}
  }
}
