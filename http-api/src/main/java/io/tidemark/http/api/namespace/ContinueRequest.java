package io.tidemark.http.api.namespace;

import io.tidemark.core.line.LineCommand;
import io.tidemark.http.json.NotJustSpaces;
import io.tidemark.template.Template;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/**
 * The request that continues the numbering of another system.
 *
 * @param after the last ID of the other system, as printed; leading zeros may be missing
 * @param reason free-form text for the gap report
 * @param dryRun whether to only check the request and return the next ID
 */
public record ContinueRequest(
    @NotNull(message = "is required: the last ID of the other system")
        @Size(max = Template.ID_LENGTH_MAX)
        String after,
    @Size(max = LineCommand.SkipValues.REASON_LENGTH_MAX) @NotJustSpaces @Nullable String reason,
    @Nullable Boolean dryRun) {}
