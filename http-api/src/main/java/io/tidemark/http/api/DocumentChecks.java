package io.tidemark.http.api;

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
}
