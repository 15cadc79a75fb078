package io.tidemark.http.api.transaction;

import io.tidemark.core.transaction.TransactionRecord;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/**
 * The request that voids a transaction.
 *
 * @param reason free-form text
 * @param attempt from the response that opened the transaction; a stale value is rejected with 409
 */
public record VoidRequest(
    @Size(max = TransactionRecord.REASON_LENGTH_MAX) @Nullable String reason,
    @Nullable String attempt)
    implements AttemptRequest {}
