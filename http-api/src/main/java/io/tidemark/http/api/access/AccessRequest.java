package io.tidemark.http.api.access;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.access.AccessMode;
import io.tidemark.http.json.ApiNames;
import jakarta.validation.constraints.NotNull;

/**
 * The request that sets the access mode.
 *
 * @param mode whether credentials are required
 */
public record AccessRequest(
    @NotNull(message = "is required: off, report, enforce") @Schema(oneOf = AccessMode.class)
        String mode) {

  /** Returns the mode of a valid request. */
  public AccessMode toMode() {
    return ApiNames.find(AccessMode.class, mode).orElseThrow();
  }
}
