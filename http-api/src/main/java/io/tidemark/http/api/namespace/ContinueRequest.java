package io.tidemark.http.api.namespace;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import io.tidemark.core.line.LineCommand;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.http.api.Page;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.LongAsString;
import io.tidemark.http.json.Validated;
import io.tidemark.node.service.Marks;
import io.tidemark.template.Template;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The request that continues the numbering of another system.
 *
 * @param after the last ID of the other system, as printed; leading zeros may be missing
 * @param reason free-form text for the gap report
 */
public record ContinueRequest(
    @NotNull(message = "is required: the last ID of the other system") @Size(max = Template.ID_LENGTH_MAX) String after,
    @Size(max = LineCommand.SkipValues.REASON_LENGTH_MAX) @Nullable String reason) {}
