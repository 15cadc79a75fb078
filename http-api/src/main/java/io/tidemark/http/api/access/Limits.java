package io.tidemark.http.api.access;

import io.tidemark.http.json.FieldErrors;
import org.jspecify.annotations.Nullable;

/** Converts and checks limits. No limit is null in the API and 0 in the node. */
final class Limits {

  private Limits() {}

  static @Nullable Long toApi(long limit) {
    return limit == 0 ? null : limit;
  }

  static long toNode(@Nullable Long limit) {
    return limit == null ? 0 : limit;
  }

  static void check(FieldErrors errors, String field, @Nullable Long limit) {
    if (limit != null && limit < 1) {
      errors.addError(field, "must be at least 1; null for no limit");
    }
  }
}
