package io.tidemark.http.api.transaction;

import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.http.json.NotJustSpaces;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/**
 * A request that only gives a reason.
 *
 * @param reason free-form text
 */
public record Reason(
    @Size(max = TransactionRecord.REASON_LENGTH_MAX) @NotJustSpaces @Nullable String reason) {}
