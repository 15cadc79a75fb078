package io.tidemark.node.register.transaction;

import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.register.transaction.TransactionStatus.Numbers;
import io.tidemark.node.service.request.Caller;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Builds the status of transactions, with their numbers formatted as IDs. */
public final class TransactionPrinting {

  private final SequencePrinting printing;

  public TransactionPrinting(SequencePrinting printing) {
    this.printing = printing;
  }

  /**
   * Returns whether the state has the format of the numbers, which is fixed once the first is
   * issued.
   */
  static boolean isKnownTo(View view, TenantId tenant, TransactionRecord row) {
    return row.items().stream()
        .filter(TransactionItem::isNumbered)
        .allMatch(item -> {
          NamespaceRecord namespace =
              view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, item.namespace()));
          return namespace != null
              && namespace.isFrozen()
              && item.numbers().details().templateVersion() <= namespace.templateVersion();
        });
  }

  public TransactionStatus status(
      View view, Caller caller, TransactionRecord row, boolean replayed) {
    long served = AgeRecord.servedMillis(view);
    TransactionState state = row.stateAt(served);
    long now = view.cluster().replicatedTimeMillis();
    return new TransactionStatus(
        row.id(),
        row.attempt(),
        state,
        row.opening().ref(),
        Instant.ofEpochMilli(row.opening().millis()),
        state == TransactionState.OPEN
            ? Optional.of(Instant.ofEpochMilli(now + row.endMillis() - served))
            : Optional.empty(),
        row.ending().millis() == 0
            ? Optional.empty()
            : Optional.of(Instant.ofEpochMilli(row.ending().millis())),
        row.ending().reason(),
        PersonRecord.resolve(view, row.ending().by()),
        row.items().stream().map(item -> numbers(view, caller, item)).toList(),
        row.scope(),
        replayed,
        List.of());
  }

  private Numbers numbers(View view, Caller caller, TransactionItem item) {
    NamespaceRecord namespace =
        view.table(NamespaceRecord.TABLE).get(new NamespaceKey(caller.tenant(), item.namespace()));
    boolean printed = item.isNumbered() && namespace != null;
    TransactionItem.Numbers numbers = item.numbers();
    return new Numbers(
        item.namespace(),
        item.count(),
        item.early(),
        Optional.of(numbers.label().value()).filter(label -> printed && !label.isEmpty()),
        item.isNumbered() && namespace != null
            ? printing.ids(
                namespace, numbers.label(), numbers.range(), numbers.epoch(), numbers.details())
            : item.ids(),
        Optional.of(numbers.details().series()).filter(series -> !series.isEmpty()),
        Optional.of(numbers.details().documentDate()).filter(date -> !date.isEmpty()),
        Optional.ofNullable(numbers.details().corrects())
            .filter(target -> caller.mayReadOrIssue(target.namespace())));
  }
}
