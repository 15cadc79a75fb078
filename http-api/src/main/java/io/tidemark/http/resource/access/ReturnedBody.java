package io.tidemark.http.resource.access;

import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.JsonFields;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets a client send a response back as a PUT. Only a whole response counts, so that a status field
 * that was written by hand, such as {@code state}, stays an error.
 *
 * @param marker a field that every response has, and that nobody would write
 */
record ReturnedBody(Class<?> response, Class<?> request, String marker) {

  /** Consumes the fields that only a response has. Returns whether the body is one. */
  boolean takeStatus(JsonFields fields, String name) {
    if (fields.omits(marker)) {
      return false;
    }
    if (fields.text("name").filter(given -> !given.equals(name)).isPresent()) {
      fields.addError("name", "differs from the name in the path");
    }
    List<String> settings = fieldsOf(request).toList();
    // Ignoring dry_run would make a change that the caller only meant to try.
    fieldsOf(response)
        .filter(field -> !settings.contains(field) && !field.equals("dry_run"))
        .forEach(fields::ignore);
    return true;
  }

  private static Stream<String> fieldsOf(Class<?> type) {
    return Stream.of(type.getRecordComponents()).map(each -> ApiJson.fieldName(each.getName()));
  }
}
