package io.tidemark.node.document;

import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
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
    return read(context, name, (view, namespace) -> find(view, namespace, ref));
  }

  /**
   * Returns one page of documents, in the order of issue. The work for a page is bounded, so a page
   * can be short, or empty, and still have a successor.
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
        pageToken.isEmpty() ? Optional.of(PageToken.START) : PageToken.parse(pageToken.get());
    if (start.isEmpty()) {
      throw ProblemException.refused(
          Problem.Code.PAGE_TOKEN_INVALID,
          "that is not a page token of this list; use next_page_token of the previous page");
    }
    return read(
        context, name, (view, namespace) -> list(view, namespace, filter, limit, start.get()));
  }

  /** Cancels the document of a ref. Repeating the request changes nothing. */
  public Document cancel(RequestContext context, NamespaceName name, String ref, String reason) {
    NamespaceRecord namespace =
        read(context, name, (view, stored) -> cancellable(view, stored, ref));
    var command = new IdempotentCommand.CancelRef(name, RefKey.hashOf(ref), reason);
    RefRecord cancelled =
        commands.untilDecided(context, command, IdempotentOutcome.RefBound.class).outcome().ref();
    return state.readLocal(
        view -> new DocumentPrinting(view, namespace, printing).ofRef(ref, cancelled));
  }

  /**
   * Permanently erases the text of a document's ref. The document keeps its number, and a caller
   * that knows the ref can still look it up.
   */
  public void erase(RequestContext context, NamespaceName name, String ref) {
    try {
      var _ = find(context, name, ref);
    } catch (ProblemException e) {
      if (!state.readLocal(view -> isKnown(view, new NamespaceKey(context.tenant(), name), ref))) {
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
    return state.read(
        view -> {
          NamespaceRecord namespace = StoredNamespaces.require(view, context.tenant(), name);
          SequenceRule rule = namespace.rule().sequence();
          if (rule != null && PeriodCalendar.of(rule).isEmpty()) {
            throw new ProblemException(PeriodCalendar.unknownZone(name, rule));
          }
          return query.apply(view, namespace);
        });
  }

  private Document find(View view, NamespaceRecord namespace, String ref) {
    var entry = Register.byRef(view, namespace, ref);
    if (entry == null) {
      throw notFound(namespace, ref);
    }
    return new DocumentPrinting(view, namespace, printing).ofRef(ref, entry);
  }

  private Page list(
      View view, NamespaceRecord namespace, Filter filter, int limit, PageToken start) {
    requireRegister(view, "listing");
    if (filter.series() != null) {
      Selections.requireSeries(namespace, filter.series());
    }
    if (filter.period() != null) {
      Selections.requirePeriod(view, namespace, filter.period());
    }
    PageCollector collector =
        new PageCollector(new DocumentPrinting(view, namespace, printing), filter, limit, start);
    PeriodLabel label = filter.period() == null ? null : new PeriodLabel(filter.period());
    Register.scan(view, namespace, filter.series(), label, start.position(), collector);
    return collector.page();
  }

  private static NamespaceRecord cancellable(View view, NamespaceRecord namespace, String ref) {
    requireRegister(view, "cancelling");
    if (Register.byRef(view, namespace, ref) == null) {
      throw notFound(namespace, ref);
    }
    return namespace;
  }

  private static void requireRegister(View view, String action) {
    if (view.cluster().featureLevel() < FeatureLevel.REGISTER) {
      throw ProblemException.refused(
          Problem.Code.UNKNOWN_FEATURE,
          "%s documents needs feature level %d; upgrade every member and finish the upgrade first"
              .formatted(action, FeatureLevel.REGISTER));
    }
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
   * Selects documents. A null field selects all.
   *
   * @param from the first document date, inclusive
   * @param to the last document date, inclusive
   */
  public record Filter(
      @Nullable String period,
      @Nullable String series,
      @Nullable State state,
      @Nullable LocalDate from,
      @Nullable LocalDate to) {

    /** Selects every document. */
    public static final Filter ALL = new Filter(null, null, null, null, null);
  }

  /**
   * An ID with its owner and state. Text that doesn't apply is empty.
   *
   * @param value the sequence value; empty for other kinds of ID
   * @param ref the caller's name for the document
   * @param transaction the transaction that numbered the document
   * @param issued when the ID was assigned, in replicated time
   * @param by the principal that requested the ID
   */
  public record Document(
      String id,
      OptionalLong value,
      String ref,
      String transaction,
      String series,
      String period,
      DocumentDate date,
      State state,
      Instant issued,
      String by) {}

  /**
   * One page of documents.
   *
   * @param nextPageToken empty on the last page
   */
  public record Page(List<Document> documents, Optional<String> nextPageToken) {}
}
