package io.tidemark.http.api.id;

import io.tidemark.http.api.NameChecks;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/**
 * The request that decodes an ID.
 *
 * @param id the ID
 * @param namespace the namespace that issued the ID
 */
public record DecodeRequest(@NotNull(message = ID_REQUIRED) String id, @Nullable String namespace)
    implements Validated {

  private static final String ID_REQUIRED = "is required: the ID to decode";

  @Override
  public void validate(FieldErrors errors) {
    if (id.isEmpty()) {
      errors.addError("id", ID_REQUIRED);
    }
    NameChecks.checkNamespace(errors, "namespace", namespace);
  }
}
