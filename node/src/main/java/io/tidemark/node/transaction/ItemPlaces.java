package io.tidemark.node.transaction;

import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.issue.DatedNumbers;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.period.Placement;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.Transactions.Item;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Works out what the command of a transaction needs for each item: the period and date of a
 * sequence, or the IDs of another kind. Blocks.
 *
 * @param generator issues IDs without checking permissions or quotas
 */
record ItemPlaces(StateReader state, Function<IssueRequest, Result<IssuedIds>> generator) {

  /** Returns the place of an item that is being opened. */
  Result<Place> toOpen(RequestContext context, Item item) {
    NamespaceRecord namespace = namespace(context, item.namespace());
    if (namespace == null) {
      return Result.failure(IssuingService.unknown(context.tenant(), item.namespace()));
    }
    boolean isSequence = namespace.rule().sequence() != null;
    Problem tooNew =
        isSequence && item.date() == null
            ? null
            : refusalBelowRegistry("a date, or a namespace that is not a sequence,");
    if (tooNew != null) {
      return Result.failure(tooNew);
    }
    if (isSequence) {
      return ofSequence(namespace, item.date(), item.series());
    }
    if (item.date() != null || !item.series().isEmpty()) {
      return Result.failure(DatedNumbers.notASequence(namespace, item.series()));
    }
    // The rules refuse too many.
    return generated(
        context,
        namespace,
        item.early() && item.count() <= IdempotentCommand.KeepIds.IDS_MAX ? item.count() : 0);
  }

  /** Returns the places of a transaction's items at its commit. */
  Result<List<Place>> toCommit(RequestContext context, TransactionRecord known) {
    List<Place> places = new ArrayList<>();
    for (TransactionItem item : known.items()) {
      NamespaceRecord namespace =
          known.isUndecided() && !item.isAssigned() ? namespace(context, item.namespace()) : null;
      Result<Place> place =
          namespace == null
              ? Result.of(new Place(item.label(), item.period()))
              : namespace.rule().sequence() == null
                  ? generated(context, namespace, item.count())
                  : ofSequence(namespace, null, item.details().series());
      switch (place) {
        case Result.Failure<Place>(Problem problem) -> {
          return Result.failure(problem);
        }
        case Result.Success<Place>(Place found) -> places.add(found);
      }
    }
    return Result.of(places);
  }

  /**
   * Returns the id of a transaction that reserves nothing: a UUIDv7.
   *
   * @param idempotency makes a retry get the same id; may be null
   */
  Result<String> ownId(RequestContext context, @Nullable Idempotency idempotency) {
    return switch (generator.apply(
        new IssueRequest(
            context, new IssueRequest.Source.OfKind(Kind.UUID7), 1, null, idempotency))) {
      case Result.Failure<IssuedIds>(Problem problem) -> Result.failure(problem);
      case Result.Success<IssuedIds>(IssuedIds issued) -> Result.of(issued.ids().getFirst());
    };
  }

  /** Returns a problem if the cluster is below feature level 6, or null. */
  @Nullable Problem refusalBelowRegistry(String feature) {
    return state.read(view -> view.cluster().featureLevel()) >= FeatureLevel.REGISTRY
        ? null
        : Problem.refused(
            Problem.Code.UNKNOWN_FEATURE,
            "%s in a transaction needs feature level 6; upgrade every member and finish the upgrade first"
                .formatted(feature));
  }

  private Result<Place> ofSequence(
      NamespaceRecord namespace, @Nullable DocumentDate date, String series) {
    long now = state.read(view -> view.cluster().replicatedTimeMillis());
    return switch (Placement.of(namespace, date, series, now, true)) {
      case Result.Failure<Placement>(Problem problem) -> Result.failure(problem);
      case Result.Success<Placement>(
              Placement(PeriodSpan span, DocumentDetails details, boolean dated)) ->
          Result.of(new Place(span.label(), span.proposed(), details, dated, List.of()));
    };
  }

  private Result<Place> generated(RequestContext context, NamespaceRecord namespace, int count) {
    if (count == 0) {
      return Result.of(new Place(PeriodLabel.NONE, TimeWindow.EMPTY));
    }
    return switch (generator.apply(
        new IssueRequest(context, new IssueRequest.Source.OfNamespace(namespace.name()), count))) {
      case Result.Failure<IssuedIds>(Problem problem) -> Result.failure(problem);
      case Result.Success<IssuedIds>(IssuedIds issued) ->
          Result.of(
              new Place(
                  PeriodLabel.NONE, TimeWindow.EMPTY, DocumentDetails.NONE, false, issued.ids()));
    };
  }

  private @Nullable NamespaceRecord namespace(RequestContext context, NamespaceName name) {
    return state
        .read(
            view ->
                Optional.ofNullable(
                    view.table(NamespaceRecord.TABLE)
                        .get(new NamespaceKey(context.tenant(), name))))
        .filter(stored -> !stored.deleted())
        .orElse(null);
  }
}
