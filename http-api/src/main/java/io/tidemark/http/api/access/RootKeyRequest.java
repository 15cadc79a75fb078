package io.tidemark.http.api.access;

import jakarta.validation.constraints.NotNull;

/**
 * The request that replaces the root keys.
 *
 * @param proof the content of the proof file
 */
public record RootKeyRequest(
    @NotNull(message = "is required: the content of the file that /v1/access/proof names")
        String proof) {

  /** Omits the proof, which is a secret. */
  @Override
  public String toString() {
    return "RootKeyRequest[]";
  }
}
