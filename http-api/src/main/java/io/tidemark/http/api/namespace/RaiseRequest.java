package io.tidemark.http.api.namespace;

import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.LongAsString;
import io.tidemark.http.json.Validated;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/**
 * The request that raises a high-water mark.
 *
 * @param to the next value that may be issued
 * @param period the period, for a sequence that resets
 */
public record RaiseRequest(
    @NotNull(message = "is required: the new high-water mark") @LongAsString Long to,
    @Nullable String period)
    implements Validated {

  @Override
  public void validate(FieldErrors errors) {
    if (to < 0) {
      errors.addError("to", "must not be negative");
    }
  }
}
