package io.tidemark.http.api;

import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.template.Template;
import org.jspecify.annotations.Nullable;

/** Checks the fields that describe a document in a request for IDs. */
public final class DocumentChecks {

  private DocumentChecks() {}

  /** Records an error if the field {@code series} is given and invalid. */
  public static void checkSeries(FieldErrors errors, @Nullable String text) {
    if (text != null && !Template.isSeries(text)) {
      errors.addError("series", "must have 1 to 64 characters of A-Z, a-z, 0-9, '_', '.' and '-'");
    }
  }

  /** Records an error if the field {@code date} is given and invalid. */
  public static void checkDate(FieldErrors errors, @Nullable String text) {
    if (text != null && DocumentDate.parse(text).isEmpty()) {
      errors.addError("date", "must be a day, such as 2026-11-30");
    }
  }

  /** Records the errors of the fields {@code corrects} and {@code corrects_namespace}. */
  public static void checkCorrects(
      FieldErrors errors, @Nullable String id, @Nullable String namespace) {
    if (id != null && (id.isBlank() || id.length() > Template.ID_LENGTH_MAX)) {
      errors.addError(
          "corrects", "must be an ID of 1 to %d characters".formatted(Template.ID_LENGTH_MAX));
    }
    if (id == null && namespace != null) {
      errors.addError("corrects_namespace", "needs corrects, the ID of the corrected document");
    } else {
      NameChecks.checkNamespace(errors, "corrects_namespace", namespace);
    }
  }

  /**
   * Returns the document that those fields name once they are checked, or null if there is none.
   *
   * @param own the namespace of the correcting document
   */
  public static @Nullable DocumentId corrected(
      @Nullable String id, @Nullable String namespace, NamespaceName own) {
    return id == null
        ? null
        : new DocumentId(namespace == null ? own : new NamespaceName(namespace), id);
  }
}
