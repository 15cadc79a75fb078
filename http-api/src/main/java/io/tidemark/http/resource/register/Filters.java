package io.tidemark.http.resource.register;

import io.tidemark.http.problem.HttpProblems;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** Reads the query parameters that filter a list. */
final class Filters {

  private Filters() {}

  /** An empty parameter counts as absent, as in the query that a form sends. */
  static @Nullable String given(@Nullable String text) {
    return text == null || text.isEmpty() ? null : text;
  }

  static void requireOrdered(@Nullable LocalDate from, @Nullable LocalDate to) {
    if (from != null && to != null && to.isBefore(from)) {
      throw HttpProblems.invalid("to", "must not be earlier than from");
    }
  }
}
