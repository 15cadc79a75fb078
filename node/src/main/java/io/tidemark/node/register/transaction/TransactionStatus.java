package io.tidemark.node.register.transaction;

import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionScope;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The status of a transaction.
 *
 * @param attempt identifies this opening; {@link TransactionAttempts#NONE} if it was never opened
 * @param expires the current estimate of when it expires; empty if it has ended
 * @param ended when it ended, in replicated time
 * @param reason why it was voided or cancelled; may be empty
 * @param by the principal that ended it or, until then, the one that opened it
 * @param scope decides who may see it
 * @param replayed whether the request was a replay and changed nothing
 * @param warnings what the request that opened it probably did not intend
 */
public record TransactionStatus(
    String id,
    long attempt,
    TransactionState state,
    String ref,
    Instant opened,
    Optional<Instant> expires,
    Optional<Instant> ended,
    String reason,
    String by,
    List<Numbers> numbers,
    TransactionScope scope,
    boolean replayed,
    List<String> warnings) {

  TransactionStatus withWarnings(List<String> others) {
    return new TransactionStatus(
        id, attempt, state, ref, opened, expires, ended, reason, by, numbers, scope, replayed,
        others);
  }

  /**
   * The numbers of one namespace.
   *
   * @param period their period; empty if the namespace never resets, or until they are assigned
   * @param ids empty until they are assigned
   * @param corrects the document that they correct
   */
  public record Numbers(
      NamespaceName namespace,
      int count,
      boolean early,
      Optional<String> period,
      List<String> ids,
      Optional<String> series,
      Optional<String> date,
      Optional<DocumentId> corrects) {}
}
