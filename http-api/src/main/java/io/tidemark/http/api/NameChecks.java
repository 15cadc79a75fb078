package io.tidemark.http.api;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.json.FieldErrors;
import org.jspecify.annotations.Nullable;

/** Checks the names in requests. */
public final class NameChecks {

  /** The error message for an invalid namespace name. */
  public static final String NOT_A_NAMESPACE =
      "is not a namespace name: 1 to 63 characters of a-z, 0-9, '.', '_' and '-', the first a"
          + " letter or a digit";

  private NameChecks() {}

  /** Records an error if the field is given and is not a namespace name. */
  public static void checkNamespace(FieldErrors errors, String field, @Nullable String text) {
    if (text != null && !NamespaceName.isValid(text)) {
      errors.addError(field, NOT_A_NAMESPACE);
    }
  }
}
