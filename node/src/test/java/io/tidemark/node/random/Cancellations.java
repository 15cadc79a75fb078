package io.tidemark.node.random;

import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.register.transaction.TransactionStatus;
import java.util.HashSet;
import java.util.Set;

/** The cancellations that clients have requested, and that the cluster has confirmed. */
final class Cancellations {

  private static final String FINAL = "a confirmed cancellation is final";

  private record Id(NamespaceKey namespace, String text) {}

  /** The id of an expired transaction can be used again, but not with the same attempt. */
  private record Attempt(TenantId tenant, String transaction, long number) {}

  private final Set<Id> documents = new HashSet<>();
  private final Set<Attempt> transactions = new HashSet<>();

  void confirmed(NamespaceKey namespace, DocumentService.Document document) {
    documents.add(new Id(namespace, document.id()));
  }

  void confirmed(TenantId tenant, TransactionStatus status) {
    transactions.add(new Attempt(tenant, status.id(), status.attempt()));
    for (TransactionStatus.Numbers numbers : status.numbers()) {
      NamespaceKey namespace = new NamespaceKey(tenant, numbers.namespace());
      numbers.ids().forEach(id -> documents.add(new Id(namespace, id)));
    }
  }

  void check(NamespaceKey namespace, DocumentService.Document document) {
    if (document.state() != DocumentService.State.CANCELLED
        && documents.contains(new Id(namespace, document.id()))) {
      throw new Violation(FINAL, document.toString());
    }
  }

  void check(TenantId tenant, TransactionStatus status) {
    if (status.state() != TransactionState.CANCELLED
        && transactions.contains(new Attempt(tenant, status.id(), status.attempt()))) {
      throw new Violation(FINAL, status.toString());
    }
  }

  Cancellations copy() {
    Cancellations copy = new Cancellations();
    copy.documents.addAll(documents);
    copy.transactions.addAll(transactions);
    return copy;
  }
}
