package io.tidemark.http.api.register;

import io.tidemark.core.line.LineCommand;
import io.tidemark.http.json.NotJustSpaces;
import io.tidemark.template.Template;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/**
 * The request that gives a reason for skipped numbers.
 *
 * @param first the first number, as printed
 * @param last the last number, in the same period and series; by default the first
 * @param reason why no document has these numbers
 * @param overwrite false to refuse with 412 if the numbers have another reason. By default it is
 *     replaced, with a warning
 */
public record ExplainRequest(
    @NotNull(message = "is required: the first missing ID") @Size(max = Template.ID_LENGTH_MAX)
        String first,
    @Size(max = Template.ID_LENGTH_MAX) @Nullable String last,
    @NotNull(message = "is required: why the numbers are missing")
        @Size(min = 1, max = LineCommand.SkipValues.REASON_LENGTH_MAX)
        @NotJustSpaces
        String reason,
    @Nullable Boolean overwrite) {}
