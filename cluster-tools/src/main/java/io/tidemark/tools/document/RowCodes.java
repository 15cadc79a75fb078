package io.tidemark.tools.document;

import io.tidemark.core.value.FieldFault.RowCode;
import io.tidemark.http.api.ProblemDetails;
import io.tidemark.http.json.ApiNames;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the code of a refused row. Releases up to 1.0.0 send none, but their wording is final. */
final class RowCodes {

  private static final Pattern RELEASED_FOREIGN_ID =
      Pattern.compile(
          "does not fit the template|is not a whole number|not among the"
              + " (?:values|allowed_series)");
  private static final String RELEASED_NEEDS_UPDATE = "import with update";

  private RowCodes() {}

  static RowCode of(ProblemDetails.FieldError error) {
    if (error.code() != null) {
      return Stream.of(RowCode.values())
          .filter(code -> ApiNames.of(code).equals(error.code()))
          .findFirst()
          .orElse(RowCode.INVALID_ROW);
    } else if (error.detail().contains(RELEASED_NEEDS_UPDATE)) {
      return RowCode.NEEDS_UPDATE;
    }
    return (error.field().endsWith(".id") && RELEASED_FOREIGN_ID.matcher(error.detail()).find())
        ? RowCode.FOREIGN_ID
        : RowCode.INVALID_ROW;
  }
}
