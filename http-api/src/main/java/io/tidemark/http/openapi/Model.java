package io.tidemark.http.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.http.openapi.Field.Presence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** A named object schema. Generated clients turn it into a class. */
record Model(String name, ObjectNode schema, List<Model> parts) {

  /** Constraints that later releases may relax, so they are left out of response schemas. */
  private static final Set<String> BOUNDS =
      Set.of("minimum", "maximum", "maxLength", "maxItems", "pattern");

  Model {
    parts = List.copyOf(parts);
  }

  /** Returns the schema of a response or a part of one. It allows additional fields. */
  static Model response(String name, Field... fields) {
    return response(name, List.of(fields));
  }

  /** Returns a response schema made of several groups of fields. */
  @SafeVarargs
  static Model response(String name, List<Field>... groups) {
    List<Field> fields = new ArrayList<>();
    for (List<Field> group : groups) {
      fields.addAll(group);
    }
    Model model = model(name, fields, true);
    model.schema.path("properties").forEach(field -> ((ObjectNode) field).remove(BOUNDS));
    return model;
  }

  /** Returns a response schema with no declared fields. */
  static Model free(String name) {
    return model(name, List.of(), true);
  }

  /** Returns the schema of a request body. It allows no additional fields. */
  static Model request(String name, Field... fields) {
    return request(name, List.of(fields));
  }

  static Model request(String name, List<Field> fields) {
    return model(name, fields, false);
  }

  private static Model model(String name, List<Field> fields, boolean isResponse) {
    ObjectNode schema = JsonNodeFactory.instance.objectNode().put("type", "object");
    ObjectNode properties = schema.putObject("properties");
    ArrayNode always = JsonNodeFactory.instance.arrayNode();
    for (Field field : fields) {
      properties.set(field.name(), field.schema().deepCopy());
      if (isResponse
          ? field.presence() != Presence.AT_TIMES
          : field.presence() == Presence.NEEDED) {
        always.add(field.name());
      }
    }
    if (!always.isEmpty()) {
      schema.set("required", always);
    }
    schema.put("additionalProperties", isResponse);
    return new Model(
        name, schema, fields.stream().flatMap(field -> field.models().stream()).toList());
  }

  /** Returns a {@code $ref} to this model. */
  ObjectNode reference() {
    return JsonNodeFactory.instance.objectNode().put("$ref", "#/components/schemas/" + name);
  }

  /** Returns this model and all models nested in it. */
  Collection<Model> all() {
    List<Model> all = new ArrayList<>(List.of(this));
    parts.forEach(part -> all.addAll(part.all()));
    return all;
  }
}
