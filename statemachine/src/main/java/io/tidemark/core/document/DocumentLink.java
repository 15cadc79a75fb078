package io.tidemark.core.document;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.RequestHash;
import org.jspecify.annotations.Nullable;

/**
 * Points from an index to a document: to a {@link RefRecord}, or else to an item of a transaction.
 *
 * @param ref the hash in the record's {@link RefKey}; null for a transaction
 * @param item the item's index in the transaction
 */
public record DocumentLink(
    NamespaceName namespace, @Nullable RequestHash ref, String transaction, int item) {

  static DocumentLink toRef(NamespaceName namespace, RequestHash ref) {
    return new DocumentLink(namespace, ref, "", 0);
  }

  public static DocumentLink toTransaction(NamespaceName namespace, String transaction, int item) {
    return new DocumentLink(namespace, null, transaction, item);
  }
}
