package io.tidemark.http.api.transaction;

import org.jspecify.annotations.Nullable;

/**
 * The request that commits a transaction.
 *
 * @param afterRestore confirms, after a restore, that the document has no numbers yet
 * @param attempt from the response that opened the transaction; required once it has been reopened.
 *     A stale value is rejected with 409
 */
public record CommitRequest(@Nullable Boolean afterRestore, @Nullable String attempt)
    implements AttemptRequest {}
