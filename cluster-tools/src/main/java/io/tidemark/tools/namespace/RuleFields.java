package io.tidemark.tools.namespace;

import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.JsonErrors;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Parses rule fields from arguments of the form {@code field=text} or {@code field:=json}. */
final class RuleFields {

  private RuleFields() {}

  /**
   * Returns the rule as JSON.
   *
   * @throws IllegalArgumentException if an argument is not a field, or a field is given twice
   */
  static String json(List<String> arguments) {
    ObjectNode rule = ApiJson.MAPPER.createObjectNode();
    for (String argument : arguments) {
      int equals = argument.indexOf('=');
      boolean json = equals > 0 && argument.charAt(equals - 1) == ':';
      String field = argument.substring(0, Math.max(0, json ? equals - 1 : equals));
      if (field.isEmpty()) {
        throw new IllegalArgumentException(
            "'%s' is not a field; write FIELD=TEXT or FIELD:=JSON".formatted(argument));
      }
      if (rule.has(field)) {
        throw new IllegalArgumentException("field %s is given twice".formatted(field));
      }
      String value = argument.substring(equals + 1);
      if (json) {
        try {
          rule.set(field, ApiJson.readInput(value));
        } catch (JacksonException e) {
          throw new IllegalArgumentException(
              "the value of %s is not JSON: %s; for a string write %s=TEXT"
                  .formatted(field, JsonErrors.describe(e), field),
              e);
        }
      } else if (field.equals("allowed_series")) {
        ArrayNode series = rule.putArray(field);
        Stream.of(value.split(","))
            .map(String::strip)
            .filter(each -> !each.isEmpty())
            .forEach(series::add);
      } else {
        rule.put(field, value);
      }
    }
    return rule.toString();
  }
}
