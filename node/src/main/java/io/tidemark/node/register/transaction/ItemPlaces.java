package io.tidemark.node.register.transaction;

import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.issue.DatedNumbers;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.period.Placement;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.register.document.TwinSeries;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Works out what the command of a transaction needs for each item: the period and date of a
 * sequence, or the IDs of another kind. Blocks.
 *
 * @param generator issues IDs without checking permissions or quotas
 */
record ItemPlaces(ClusterState state, Function<IssueRequest, IssuedIds> generator) {

  /** Returns the place of an item that is being opened. */
  Place toOpen(RequestContext context, Item item) {
    NamespaceRecord namespace =
        state.readLocal(view -> StoredNamespaces.require(view, context.tenant(), item.namespace()));
    if (namespace.rule().sequence() != null) {
      return ofSequence(namespace, item.date(), item.series(), state.replicatedMillis());
    }
    if (item.date() != null || !item.series().isEmpty()) {
      throw new ProblemException(DatedNumbers.notASequence(namespace, item.series()));
    }
    // The rules refuse too many.
    return generated(
        context,
        namespace,
        item.early() && item.count() <= IdempotentCommand.KeepIds.IDS_MAX ? item.count() : 0);
  }

  /** Returns the place of an item that corrects a document. */
  static Place correcting(Place place, DocumentId target) {
    return new Place(
        place.label(),
        place.window(),
        place.details().withCorrects(target),
        place.dated(),
        place.ids(),
        place.dateEndMillis());
  }

  /** Returns the warnings about items that are being opened. */
  List<String> warnings(RequestContext context, List<Item> items) {
    List<String> warnings = new ArrayList<>();
    for (Item item : items) {
      NamespaceRecord namespace =
          item.series().isEmpty() ? null : namespace(context, item.namespace());
      if (namespace != null) {
        state
            .readLocal(view -> TwinSeries.warningIfNew(view, namespace, item.series()))
            .ifPresent(warnings::add);
      }
    }
    return warnings;
  }

  /** Returns the places of a transaction's items at its commit. */
  List<Place> toCommit(RequestContext context, TransactionRecord known) {
    // This node may not have applied the opening yet.
    long nowMillis = Math.max(state.replicatedMillis(), known.opening().millis());
    List<Place> places = new ArrayList<>();
    for (TransactionItem item : known.items()) {
      NamespaceRecord namespace =
          known.isUndecided() && !item.isAssigned() ? namespace(context, item.namespace()) : null;
      Place place =
          namespace == null
              ? new Place(item.numbers().label(), item.numbers().period())
              : namespace.rule().sequence() == null
                  ? generated(context, namespace, item.count())
                  : ofSequence(namespace, null, item.numbers().details().series(), nowMillis);
      places.add(place);
    }
    return places;
  }

  /**
   * Returns the id of a transaction that reserves nothing: a UUIDv7.
   *
   * @param idempotency makes a retry get the same id; may be null
   */
  String ownId(RequestContext context, @Nullable Idempotency idempotency) {
    var source = new IssueRequest.Source.OfKind(Kind.UUID7);
    return generator
        .apply(new IssueRequest(context, source, 1, null, idempotency, ""))
        .ids()
        .getFirst();
  }

  private Place ofSequence(
      NamespaceRecord namespace, @Nullable DocumentDate date, String series, long nowMillis) {
    Placement placement = Placement.of(namespace, date, series, nowMillis, true).orThrow();
    PeriodSpan span = placement.span();
    return new Place(
        span.label(),
        span.proposed(),
        placement.details(),
        placement.dated(),
        List.of(),
        placement.dateEndMillis());
  }

  private Place generated(RequestContext context, NamespaceRecord namespace, int count) {
    if (count == 0) {
      return new Place(PeriodLabel.NONE, TimeWindow.EMPTY);
    }
    var source = new IssueRequest.Source.OfNamespace(namespace.name());
    List<String> ids = generator.apply(new IssueRequest(context, source, count)).ids();
    return new Place(PeriodLabel.NONE, TimeWindow.EMPTY, DocumentDetails.NONE, false, ids);
  }

  private @Nullable NamespaceRecord namespace(RequestContext context, NamespaceName name) {
    return state
        .findLocal(NamespaceRecord.TABLE, new NamespaceKey(context.tenant(), name))
        .filter(stored -> !stored.deleted())
        .orElse(null);
  }
}
