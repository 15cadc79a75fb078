package io.tidemark.node.register.document;

import io.tidemark.access.Permission;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Register;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.state.View;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds, lists and cancels documents in the replicated state. */
public final class DocumentService {

  /** The maximum page size. */
  public static final int PAGE_MAX = 1_000;

  private final ClientCommands commands;
  private final ClusterState state;
  private final SequencePrinting printing;

  /** Creates the service. Its reads are linearizable. */
  public DocumentService(ClientCommands commands, ClusterState state, SequencePrinting printing) {
    this.commands = commands;
    this.state = state;
    this.printing = printing;
  }

  /** Returns the document of a ref. */
  public Document find(RequestContext context, NamespaceName name, String ref) {
    return read(context, name, (view, namespace) -> find(view, namespace, context.caller(), ref));
  }

  /**
   * Returns one page of documents, in the order of issue or its reverse. The work for a page is
   * bounded, so a page can be short, or empty, and still have a successor.
   *
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Page#nextPageToken}
   */
  public Page list(
      RequestContext context,
      NamespaceName name,
      Filter filter,
      int limit,
      Optional<String> pageToken) {
    Optional<PageToken> start =
        pageToken.isEmpty()
            ? Optional.of(PageToken.first(filter.newestFirst()))
            : PageToken.parse(pageToken.get());
    if (start.isEmpty() || start.get().newestFirst() != filter.newestFirst()) {
      throw ProblemException.refused(
          Problem.Code.PAGE_TOKEN_INVALID,
          "that is not a page token of this list; use next_page_token of the previous page");
    }
    return read(
        context,
        name,
        (view, namespace) -> list(view, namespace, context.caller(), filter, limit, start.get()));
  }

  /** Returns a page with the document of a typed ID, or an empty one. */
  public Page listById(RequestContext context, NamespaceName name, String typed) {
    return read(
        context,
        name,
        (view, namespace) ->
            new Page(
                new IdLookup(view, namespace, printing)
                    .findTyped(typed).stream()
                        .map(found ->
                            new DocumentPrinting(view, namespace, printing, context.caller())
                                .at(found.entry(), found.index()))
                        .toList(),
                Optional.empty()));
  }

  /** Cancels the document of a ref. Repeating the request changes nothing. */
  public Document cancel(RequestContext context, NamespaceName name, String ref, String reason) {
    NamespaceRecord namespace =
        state
            .ungated()
            .readLocal(view ->
                IdLookup.usable(view, context.tenant(), name)
                    .filter(stored -> Register.byRef(view, stored, ref) != null))
            .orElseGet(() -> read(context, name, (view, stored) -> cancellable(view, stored, ref)));
    var command = new IdempotentCommand.CancelRef(name, RefKey.hashOf(ref), reason);
    var cancelled = commands.untilDecided(context, command, IdempotentOutcome.RefBound.class);
    return afterCommit(
        cancelled.position(),
        view -> {
          NamespaceRecord latest = IdLookup.usable(view, context.tenant(), name).orElse(namespace);
          return new DocumentPrinting(view, latest, printing, context.caller())
              .ofRef(ref, cancelled.outcome().ref());
        });
  }

  /** Refuses a ref that is also the ID of another document, as order and invoice numbers can be. */
  public void requireUnambiguous(RequestContext context, NamespaceName name, String ref) {
    String id = find(context, name, ref).id();
    if (!id.equals(ref)
        && read(
                context,
                name,
                (view, namespace) -> new IdLookup(view, namespace, printing).find(ref))
            .isPresent()) {
      throw ProblemException.refused(
          Problem.Code.REF_AMBIGUOUS,
          "'%s' is the ref of document %s, and also the ID of another document; say which one you mean"
              .formatted(ref, id));
    }
  }

  /** Cancels the document of a typed ID. Repeating the request changes nothing. */
  public Document cancelById(
      RequestContext context, NamespaceName name, String typed, String reason) {
    IdLookup.Found found =
        IdLookup.findLocal(state, printing, context.tenant(), name, typed)
            .orElseGet(() ->
                read(
                    context,
                    name,
                    (view, namespace) -> new IdLookup(view, namespace, printing).require(typed)));
    var entry = found.entry();
    RegisterCommand command =
        entry.ids().isEmpty()
            ? new RegisterCommand.CancelValue(
                name,
                entry.details().series(),
                entry.label(),
                entry.range().valueAt(found.index()),
                reason)
            : new RegisterCommand.CancelId(name, found.id(), reason);
    Function<View, Document> query =
        view ->
            byId(
                view,
                StoredNamespaces.require(view, context.tenant(), name),
                context.caller(),
                found.id());
    return context.dryRun()
        ? commands.readAfterDryRun(context, command, state, query)
        : afterCommit(
            commands.untilDecided(context, command, RegisterOutcome.Amended.class).position(),
            query);
  }

  /** Reads a document once its change is applied, so that none of its corrections is missing. */
  private Document afterCommit(LogPosition position, Function<View, Document> query) {
    try {
      state.catchUpTo(position);
      return state.readLocal(query);
    } catch (ProblemException e) {
      // The command is committed, so this must not look like a refusal.
      throw ProblemException.unknown(e.problem().code(), e.problem().detail(), true);
    }
  }

  private Document byId(View view, NamespaceRecord namespace, Caller caller, String id) {
    IdLookup.Found found = new IdLookup(view, namespace, printing).require(id);
    Document document =
        new DocumentPrinting(view, namespace, printing, caller).at(found.entry(), found.index());
    // IDs are easy to guess, and tracing one to its ref needs read, as it does in a search.
    return caller.may(Permission.READ, namespace.name()) ? document : document.withoutOwner();
  }

  /**
   * Permanently erases the text of a document's ref. The document keeps its number, and a caller
   * that knows the ref can still look it up.
   */
  public void erase(RequestContext context, NamespaceName name, String ref) {
    try {
      var _ = find(context, name, ref);
    } catch (ProblemException e) {
      if (!state
          .ungated()
          .readLocal(view -> isKnown(view, new NamespaceKey(context.tenant(), name), ref))) {
        throw e;
      }
    }
    var command = new IdempotentCommand.EraseRef(name, RefKey.hashOf(ref));
    commands.untilDecided(context, command, IdempotentOutcome.RefBound.class);
  }

  /** Returns whether the document has a number, even in a deleted namespace. */
  private static boolean isKnown(View view, NamespaceKey key, String ref) {
    NamespaceRecord namespace = view.table(NamespaceRecord.TABLE).get(key);
    return namespace != null && view.table(RefRecord.TABLE).get(RefKey.of(namespace, ref)) != null;
  }

  /** Runs a linearizable query on a namespace. */
  private <T> T read(
      RequestContext context, NamespaceName name, BiFunction<View, NamespaceRecord, T> query) {
    return state
        .during(context)
        .read(view -> {
          NamespaceRecord namespace = StoredNamespaces.require(view, context.tenant(), name);
          SequenceRule rule = namespace.rule().sequence();
          if (rule != null && PeriodCalendar.of(rule).isEmpty()) {
            throw new ProblemException(PeriodCalendar.unknownZone(name, rule));
          }
          return query.apply(view, namespace);
        });
  }

  private Document find(View view, NamespaceRecord namespace, Caller caller, String ref) {
    var entry = Register.byRef(view, namespace, ref);
    // An erased ref still leads to its document, but only for callers who could request it again.
    if (entry == null
        || (entry.ref().isEmpty() && !caller.may(Permission.ISSUE, namespace.name()))) {
      throw notFound(namespace, ref);
    }
    return new DocumentPrinting(view, namespace, printing, caller).ofRef(ref, entry);
  }

  private Page list(
      View view,
      NamespaceRecord namespace,
      Caller caller,
      Filter filter,
      int limit,
      PageToken start) {

    if (filter.series() != null) {
      Selections.requireSeries(namespace, filter.series());
    }
    if (filter.period() != null) {
      Selections.requirePeriod(view, namespace, filter.period());
    }
    PageCollector collector =
        new PageCollector(
            new DocumentPrinting(view, namespace, printing, caller), filter, limit, start);
    PeriodLabel label = filter.period() == null ? null : new PeriodLabel(filter.period());
    if (filter.newestFirst()) {
      Register.scanBackward(view, namespace, filter.series(), label, start.position(), collector);
    } else {
      Register.scan(view, namespace, filter.series(), label, start.position(), collector);
    }
    return collector.page();
  }

  private static NamespaceRecord cancellable(View view, NamespaceRecord namespace, String ref) {

    if (Register.byRef(view, namespace, ref) == null) {
      throw notFound(namespace, ref);
    }
    return namespace;
  }

  private static ProblemException notFound(NamespaceRecord namespace, String ref) {
    return ProblemException.refused(
        Problem.Code.REF_NOT_FOUND,
        "namespace %s has no document with the ref '%s'; give the ref that the ID was requested with, not the ID; the documents of a transaction are read and cancelled through that transaction"
            .formatted(namespace.name(), ref));
  }

  /** The state of a document. */
  public enum State {
    ISSUED,
    CANCELLED
  }

  /**
   * Selects and orders documents. A null field selects all.
   *
   * @param from the first document date, inclusive
   * @param to the last document date, inclusive
   */
  public record Filter(
      @Nullable String period,
      @Nullable String series,
      @Nullable State state,
      @Nullable LocalDate from,
      @Nullable LocalDate to,
      boolean newestFirst) {

    /** Selects every document. */
    public static final Filter ALL = new Filter(null, null, null, null, null, false);
  }

  /**
   * An ID with its owner and state. Text that doesn't apply is empty.
   *
   * @param value the sequence value; empty for other kinds of ID
   * @param ref the caller's name for the document
   * @param transaction the transaction that numbered the document
   * @param date null if it is unknown
   * @param issued when the ID was assigned, in replicated time
   * @param by the principal that requested the ID
   * @param cancellation null unless it is cancelled
   * @param corrects null if it corrects no document that the caller may see
   */
  public record Document(
      String id,
      OptionalLong value,
      String ref,
      String transaction,
      String series,
      String period,
      @Nullable DocumentDate date,
      State state,
      Instant issued,
      String by,
      @Nullable Cancellation cancellation,
      @Nullable Link corrects,
      List<Correction> correctedBy) {

    private Document withoutOwner() {
      return new Document(
          id,
          value,
          "",
          "",
          series,
          period,
          date,
          state,
          issued,
          by,
          cancellation,
          corrects,
          correctedBy);
    }
  }

  /**
   * Why, when and by whom a document was cancelled. Text that is not known is empty.
   *
   * @param time null if it was not recorded
   */
  public record Cancellation(String reason, @Nullable Instant time, String by) {}

  /**
   * The document that another one corrects.
   *
   * @param local whether both are in the same namespace
   */
  public record Link(NamespaceName namespace, String id, boolean local) {}

  /** A document that corrects another, or that did until it was cancelled. */
  public record Correction(NamespaceName namespace, String id, State state) {}

  /**
   * One page of documents.
   *
   * @param nextPageToken empty on the last page
   */
  public record Page(List<Document> documents, Optional<String> nextPageToken) {}
}
