package io.tidemark.http.api.transaction;

import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.http.json.NotJustSpaces;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/**
 * The request that voids a transaction.
 *
 * @param reason free-form text
 * @param attempt from the response that opened the transaction; required once it has been reopened.
 *     A stale value is rejected with 409
 */
public record VoidRequest(
    @Size(max = TransactionRecord.REASON_LENGTH_MAX) @NotJustSpaces @Nullable String reason,
    @Nullable String attempt)
    implements AttemptRequest {

  /** The header that makes a void conditional. */
  public static final String HEADER = "Tidemark-Void";

  /** The condition that leaves an attempt as it is if it was opened more than once. */
  public static final String UNLESS_SHARED = "unless-shared";
}
