package io.tidemark.http.api.access;

import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.LongAsString;
import io.tidemark.http.json.Validated;
import org.jspecify.annotations.Nullable;

/**
 * The rate limit of a key.
 *
 * @param idsPerSecond null for no limit
 */
public record KeyLimits(@LongAsString @Nullable Long idsPerSecond) implements Validated {
  @Override
  public void validate(FieldErrors errors) {
    Limits.check(errors, "ids_per_second", idsPerSecond);
  }
}
