package io.tidemark.node.document;

import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.registry.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.Documents;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Finds, lists and cancels documents in the replicated state. */
public final class DocumentService implements Documents {

  private final ClientCommands commands;
  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;
  private final SequencePrinting printing;

  /** Creates the service. Its reads are linearizable. */
  public DocumentService(
      ClientCommands commands,
      StateReader state,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker,
      SequencePrinting printing) {
    this.commands = commands;
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
    this.printing = printing;
  }

  @Override
  public Result<Document> find(RequestContext context, NamespaceName name, String ref) {
    return read(context, name, (view, namespace) -> find(view, namespace, ref));
  }

  @Override
  public Result<Page> list(
      RequestContext context,
      NamespaceName name,
      Filter filter,
      int limit,
      Optional<String> pageToken) {
    Optional<PageToken> start =
        pageToken.isEmpty() ? Optional.of(PageToken.START) : PageToken.parse(pageToken.get());
    if (start.isEmpty()) {
      return Result.failure(
          Problem.refused(
              Problem.Code.PAGE_TOKEN_INVALID,
              "that is not a page token of this list; use next_page_token of the previous page"));
    }
    return read(
        context, name, (view, namespace) -> list(view, namespace, filter, limit, start.get()));
  }

  @Override
  public Result<Document> cancel(
      RequestContext context, NamespaceName name, String ref, String reason) {
    return switch (read(context, name, (view, namespace) -> cancellable(view, namespace, ref))) {
      case Result.Failure<NamespaceRecord>(Problem problem) -> Result.failure(problem);
      case Result.Success<NamespaceRecord>(NamespaceRecord namespace) ->
          commands.untilDecided(
              context,
              new IdempotentCommand.CancelRef(name, RefKey.hashOf(ref), reason),
              (outcome, _) ->
                  outcome instanceof IdempotentOutcome.RefBound(_, RefRecord record, _)
                      ? state.read(
                          view ->
                              new DocumentPrinting(view, namespace, printing).ofRef(ref, record))
                      : null);
    };
  }

  @Override
  public Result<Boolean> erase(RequestContext context, NamespaceName name, String ref) {
    return find(context, name, ref) instanceof Result.Failure<Document>(Problem problem)
            && !state.read(view -> isKnown(view, new NamespaceKey(context.tenant(), name), ref))
        ? Result.failure(problem)
        : commands.untilDecided(
            context,
            new IdempotentCommand.EraseRef(name, RefKey.hashOf(ref)),
            (outcome, position) -> outcome instanceof IdempotentOutcome.RefBound ? true : null);
  }

  /** Returns whether the document has a number, even in a deleted namespace. */
  private static boolean isKnown(View view, NamespaceKey key, String ref) {
    NamespaceRecord namespace = view.table(NamespaceRecord.TABLE).get(key);
    return namespace != null && view.table(RefRecord.TABLE).get(RefKey.of(namespace, ref)) != null;
  }

  /** Runs a linearizable query on a namespace. */
  private <T> Result<T> read(
      RequestContext context,
      NamespaceName name,
      BiFunction<View, NamespaceRecord, Result<T>> query) {
    Problem unconfirmed = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (unconfirmed != null) {
      return Result.failure(unconfirmed);
    }
    return state.read(
        view -> {
          NamespaceRecord namespace =
              view.table(NamespaceRecord.TABLE).get(new NamespaceKey(context.tenant(), name));
          if (namespace == null || namespace.deleted()) {
            return Result.failure(IssuingService.unknown(context.tenant(), name));
          }
          SequenceRule rule = namespace.rule().sequence();
          return rule != null && PeriodCalendar.of(rule).isEmpty()
              ? Result.failure(PeriodCalendar.unknownZone(name, rule))
              : query.apply(view, namespace);
        });
  }

  private Result<Document> find(View view, NamespaceRecord namespace, String ref) {
    var entry = Register.byRef(view, namespace, ref);
    return entry == null
        ? Result.failure(notFound(namespace, ref))
        : Result.of(new DocumentPrinting(view, namespace, printing).ofRef(ref, entry));
  }

  private Result<Page> list(
      View view, NamespaceRecord namespace, Filter filter, int limit, PageToken start) {
    Problem problem = unsupported(view, "listing");
    if (problem == null && filter.series() != null) {
      problem = Selections.seriesProblem(namespace, filter.series());
    }
    if (problem == null && filter.period() != null) {
      problem = Selections.periodProblem(view, namespace, filter.period());
    }
    if (problem != null) {
      return Result.failure(problem);
    }
    PageCollector collector =
        new PageCollector(new DocumentPrinting(view, namespace, printing), filter, limit, start);
    PeriodLabel label = filter.period() == null ? null : new PeriodLabel(filter.period());
    Register.scan(view, namespace, filter.series(), label, start.position(), collector);
    return Result.of(collector.page());
  }

  private static Result<NamespaceRecord> cancellable(
      View view, NamespaceRecord namespace, String ref) {
    Problem problem = unsupported(view, "cancelling");
    if (problem == null && Register.byRef(view, namespace, ref) == null) {
      problem = notFound(namespace, ref);
    }
    return problem == null ? Result.of(namespace) : Result.failure(problem);
  }

  private static @Nullable Problem unsupported(View view, String action) {
    return view.cluster().featureLevel() >= FeatureLevel.REGISTRY
        ? null
        : Problem.refused(
            Problem.Code.UNKNOWN_FEATURE,
            "%s documents needs feature level %d; upgrade every member and finish the upgrade first"
                .formatted(action, FeatureLevel.REGISTRY));
  }

  private static Problem notFound(NamespaceRecord namespace, String ref) {
    return Problem.refused(
        Problem.Code.REF_NOT_FOUND,
        "namespace %s has no document with the ref '%s'; give the ref that the ID was requested with, not the ID; the documents of a transaction are read and cancelled through that transaction"
            .formatted(namespace.name(), ref));
  }
}
