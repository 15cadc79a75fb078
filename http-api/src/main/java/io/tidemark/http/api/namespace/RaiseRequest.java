package io.tidemark.http.api.namespace;

import io.tidemark.core.line.LineCommand;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.LongAsString;
import io.tidemark.http.json.NotJustSpaces;
import io.tidemark.http.json.Validated;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/**
 * The request that raises a high-water mark.
 *
 * @param to the next value that may be issued
 * @param period the period, for a sequence that resets
 * @param series the series, if each has its own counter
 * @param reason free-form text for the gap report
 * @param dryRun whether to only check the request and return the next ID
 */
public record RaiseRequest(
    @NotNull(message = "is required: the new high-water mark") @LongAsString Long to,
    @Nullable String period,
    @Nullable String series,
    @Size(max = LineCommand.SkipValues.REASON_LENGTH_MAX) @NotJustSpaces @Nullable String reason,
    @Nullable Boolean dryRun)
    implements Validated {

  @Override
  public void validate(FieldErrors errors) {
    if (to < 0) {
      errors.addError("to", "must not be negative");
    }
  }
}
