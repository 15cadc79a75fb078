package io.tidemark.http.openapi;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adjusts the schemas of a namespace's rule, so that generated clients send exactly what their
 * caller has set. Some C# clients send null for every unset field that is nullable. Other requests
 * treat that as absent, but in the merge patch of a rule it resets the field.
 */
final class RuleSchemas {

  private static final String TYPE = "type";
  private static final String REF = "$ref";
  private static final String OPTIONAL_BOOLEAN = "OptionalBoolean";

  private RuleSchemas() {}

  /** Modifies the converted schemas, which are given by name. */
  static void adjust(Map<String, ObjectNode> schemas) {
    JsonNode rule = requireNonNull(schemas.get("NamespaceRule")).required("properties");
    JsonNode layout = requireNonNull(schemas.get("SnowflakeLayout")).required("properties");
    rule.forEach(field -> removeNull((ObjectNode) field));
    layout.forEachEntry((name, field) -> {
      // Responses can have a null preset. In a patch it is harmless: the other fields remain.
      if (!name.equals("preset")) {
        removeNull((ObjectNode) field);
      }
    });

    // PHP clients drop the milliseconds of a date-time, and Ruby clients send another format.
    ((ObjectNode) layout.required("epoch"))
        .put("description", "The origin of the timestamps, such as 2010-11-04T01:42:54.657Z")
        .remove("format");

    // The C# clients send false for an unset boolean, unless a named allOf hides its type.
    ObjectNode chronological = (ObjectNode) rule.required("chronological");
    ObjectNode wrapper = chronological.objectNode().put("description", "`true` or `false`");
    wrapper.putArray("allOf").addObject().set(TYPE, chronological.remove(TYPE));
    schemas.put(OPTIONAL_BOOLEAN, wrapper);
    chronological.put(REF, Schemas.PREFIX + OPTIONAL_BOOLEAN);
  }

  private static void removeNull(ObjectNode field) {
    if (field.has("oneOf")) {
      field.set(REF, field.remove("oneOf").required(0).required(REF));
    } else if (field.path(TYPE).isArray()) {
      field.set(TYPE, field.path(TYPE).required(0));
    }
  }
}
