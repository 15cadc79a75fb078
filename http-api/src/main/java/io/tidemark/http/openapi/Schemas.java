package io.tidemark.http.openapi;

import static java.util.Objects.requireNonNull;

import io.tidemark.access.Role;
import io.tidemark.http.json.ApiNames;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the generated schemas to OpenAPI 3.1, and relaxes them so that generated clients
 * tolerate later releases. (The generator's own 3.1 output gives nullable fields a wrong type.)
 *
 * <p>Enumerated values move into {@code x-extensible-enum} and the description. With {@code enum},
 * generated clients fail on a value that was added later, and with {@code anyOf} some wrap the
 * string in a class. Responses allow additional fields; requests don't.
 */
final class Schemas {

  static final String PREFIX = "#/components/schemas/";

  private static final String REF = "$ref";
  private static final String TYPE = "type";
  private static final String DESCRIPTION = "description";
  private static final String KNOWN_VALUES = "x-extensible-enum";

  /** Constraints that later releases may relax, so they are left out of responses. */
  private static final Set<String> BOUNDS =
      Set.of("minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems", "pattern");

  private final JsonNode generated;
  private final SortedMap<String, ObjectNode> converted = new TreeMap<>();

  Schemas(JsonNode generated) {
    this.generated = generated;
  }

  /** Returns the named schemas that {@link #convert} has reached. */
  SortedMap<String, ObjectNode> used() {
    return converted;
  }

  /** Returns the converted form of a schema, and converts the named schemas that it refers to. */
  ObjectNode convert(JsonNode original, boolean inResponse) {
    ObjectNode schema = original.deepCopy().asObject();
    String target = target(schema);
    schema.remove(List.of("allOf", "oneOf", "nullable", REF));
    if (generated.path(target).has("enum")) {
      List<String> values =
          original.findValuesAsString(REF).stream().flatMap(this::values).distinct().toList();
      values.forEach(schema.putArray(KNOWN_VALUES)::add);
      schema.put(TYPE, "string");
      schema.put(
          DESCRIPTION,
          schema.path(DESCRIPTION).asString("one of") + ": " + String.join(", ", values));
    } else if (!target.isEmpty()) {
      schema.remove(TYPE);
      schema.put(REF, PREFIX + name(target, inResponse));
    } else if (schema.path(TYPE).asString().equals("object")
        && !schema.has("properties")
        && !schema.has("additionalProperties")) {
      schema.remove(TYPE); // Any JSON value.
    }
    for (String part : List.of("items", "additionalProperties")) {
      if (schema.path(part).isObject()) {
        schema.set(part, convert(schema.path(part), inResponse));
      }
    }
    schema
        .path("properties")
        .properties()
        .forEach(field -> field.setValue(convert(field.getValue(), inResponse)));
    if (inResponse) {
      schema.remove(BOUNDS);
    }
    capitalize(schema);
    return original.path("nullable").asBoolean() ? nullable(schema) : schema;
  }

  /**
   * Names the known values of a converted field, so that generators emit a type with constants. The
   * field doesn't refer to it, and so still accepts new values.
   */
  void addEnum(String name, String owner, String field) {
    JsonNode values =
        requireNonNull(converted.get(owner), owner)
            .at("/properties/" + field)
            .required(KNOWN_VALUES);
    ObjectNode schema = JsonNodeFactory.instance.objectNode().put(TYPE, "string");
    schema.put(
        DESCRIPTION,
        "The known values of `%s.%s`. Later releases may add more.".formatted(owner, field));
    schema.set("enum", values);
    // In Go, the constants of all enums share one scope.
    ArrayNode constants = schema.putArray("x-enum-varnames");
    values.forEach(
        value -> constants.add((owner + "_" + value.asString()).toUpperCase(Locale.ROOT)));
    converted.put(name, schema);
  }

  /** Capitalizes a description, which comes from a Javadoc tag. */
  static void capitalize(ObjectNode described) {
    String text = described.path(DESCRIPTION).asString();
    if (!text.isEmpty()) {
      described.put(DESCRIPTION, Character.toUpperCase(text.charAt(0)) + text.substring(1));
    }
  }

  /** Returns the name of the schema that this one refers to; empty if there is none. */
  private static String target(JsonNode schema) {
    return Stream.of("/$ref", "/allOf/0/$ref", "/oneOf/0/$ref")
        .map(pointer -> schema.at(pointer).asString().replace(PREFIX, ""))
        .collect(Collectors.joining());
  }

  /** Converts a named schema, and returns its name without that of an enclosing record. */
  private String name(String target, boolean inResponse) {
    String name = target.substring(target.lastIndexOf('.') + 1);
    if (inResponse || !converted.containsKey(name)) {
      ObjectNode schema = convert(generated.required(target), inResponse);
      converted.put(name, schema.put(TYPE, "object").put("additionalProperties", inResponse));
    }
    return name;
  }

  private Stream<String> values(String reference) {
    String target = reference.replace(PREFIX, "");
    if (target.equals(Role.class.getSimpleName())) {
      return Stream.of(Role.values()).map(ApiNames::of);
    }
    return generated
        .path(target)
        .path("enum")
        .valueStream()
        .map(value -> value.asString().toLowerCase(Locale.ROOT));
  }

  private static ObjectNode nullable(ObjectNode schema) {
    if (schema.has(REF)) {
      ArrayNode choices = schema.putArray("oneOf");
      choices.addObject().set(REF, schema.remove(REF));
      choices.addObject().put(TYPE, "null");
    } else if (schema.has(TYPE)) {
      JsonNode type = schema.get(TYPE);
      schema.putArray(TYPE).add(type).add("null");
    }
    return schema;
  }
}
