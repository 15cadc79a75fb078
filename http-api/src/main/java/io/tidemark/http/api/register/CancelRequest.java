package io.tidemark.http.api.register;

import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.http.json.NotJustSpaces;
import io.tidemark.template.Template;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/**
 * The request that cancels a document by its ID.
 *
 * @param id as printed; leading zeros may be missing
 * @param reason shown in the register and in the gap report
 */
public record CancelRequest(
    @Size(min = 1, max = Template.ID_LENGTH_MAX) String id,
    @Size(max = TransactionRecord.REASON_LENGTH_MAX) @NotJustSpaces @Nullable String reason) {}
