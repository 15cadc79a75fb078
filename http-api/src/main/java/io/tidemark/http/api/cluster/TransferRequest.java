package io.tidemark.http.api.cluster;

import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import org.jspecify.annotations.Nullable;

/**
 * The request that transfers leadership.
 *
 * @param to the new leader; defaults to the healthiest other voter
 */
public record TransferRequest(@Nullable String to) implements Validated {

  @Override
  public void validate(FieldErrors errors) {
    MemberChecks.checkName(errors, "to", to);
  }
}
