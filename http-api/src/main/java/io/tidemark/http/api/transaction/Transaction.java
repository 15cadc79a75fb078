package io.tidemark.http.api.transaction;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.tidemark.http.json.ApiJson.emptyToNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.register.transaction.TransactionStatus;
import io.tidemark.node.register.transaction.TransactionStatus.Numbers;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A transaction.
 *
 * @param id the transaction id
 * @param state the transaction's state
 * @param attempt changes when the transaction is reopened; null if it was never opened
 * @param ref the caller's name for the document
 * @param openedAt when it was opened
 * @param expiresAt when it expires, if it is open
 * @param endedAt when it ended
 * @param reason the reason given for ending it
 * @param by the principal that opened or ended it
 * @param reserved the reservations
 * @param warnings what the request probably did not intend; absent if there are none
 */
public record Transaction(
    String id,
    @Schema(oneOf = TransactionState.class) String state,
    @LongAsString @Nullable Long attempt,
    @Nullable String ref,
    Instant openedAt,
    @Nullable Instant expiresAt,
    @Nullable Instant endedAt,
    @Nullable String reason,
    @Nullable String by,
    List<ReservedNumbers> reserved,
    @JsonInclude(NON_NULL) @Nullable List<String> warnings) {

  /**
   * The numbers of one namespace.
   *
   * @param namespace the namespace
   * @param count how many numbers
   * @param numberAt when the numbers are assigned
   * @param period the period of the numbers
   * @param date the document date
   * @param series the series of the numbers
   * @param ids the numbers, once assigned
   * @param corrects the ID of the document that this one corrects, as a credit note corrects an
   *     invoice
   * @param correctsNamespace the namespace of that document, if it is another one
   */
  public record ReservedNumbers(
      String namespace,
      long count,
      @Schema(oneOf = NumberAt.class) String numberAt,
      @Nullable String period,
      @Nullable String date,
      @Nullable String series,
      @Nullable List<String> ids,
      @Nullable String corrects,
      @Nullable String correctsNamespace) {

    private static ReservedNumbers of(Numbers numbers) {
      return new ReservedNumbers(
          numbers.namespace().value(),
          numbers.count(),
          ApiNames.of(numbers.early() ? NumberAt.RESERVE : NumberAt.COMMIT),
          numbers.period().orElse(null),
          numbers.date().orElse(null),
          numbers.series().orElse(null),
          numbers.ids().isEmpty() ? null : numbers.ids(),
          numbers.corrects().map(DocumentId::id).orElse(null),
          numbers
              .corrects()
              .map(DocumentId::namespace)
              .filter(name -> !name.equals(numbers.namespace()))
              .map(NamespaceName::value)
              .orElse(null));
    }
  }

  /** Converts the node's result. */
  public static Transaction of(TransactionStatus status) {
    return new Transaction(
        status.id(),
        ApiNames.of(status.state()),
        status.attempt() == TransactionAttempts.NONE ? null : status.attempt(),
        emptyToNull(status.ref()),
        status.opened(),
        status.expires().orElse(null),
        status.ended().orElse(null),
        emptyToNull(status.reason()),
        emptyToNull(status.by()),
        status.numbers().stream().map(ReservedNumbers::of).toList(),
        status.warnings().isEmpty() ? null : status.warnings());
  }
}
