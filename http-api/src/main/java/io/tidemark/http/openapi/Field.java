package io.tidemark.http.openapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.http.edge.Requests;
import java.util.List;

/**
 * A field of a request or response body, a parameter or a header.
 *
 * <p>Fields never declare a {@code default}: generated clients would send it, and namespaces of
 * other kinds reject the defaults of sequences. They never declare an {@code enum} either, because
 * generated clients fail on values added later.
 *
 * @param schema the field's JSON Schema
 * @param models the models of the objects that it contains
 */
record Field(String name, ObjectNode schema, Presence presence, List<Model> models) {

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final String TYPE = "type";

  /** When a field is present. */
  enum Presence {
    /** Always present in a response, optional in a request. */
    USUAL,
    /** Optional in a response too. */
    AT_TIMES,
    /** Required in a request. */
    NEEDED
  }

  static Field text(String name, String description) {
    return typed("string", name, description);
  }

  /** Returns a string field whose description lists the constants of an enum. */
  static <E extends Enum<E>> Field word(String name, Class<E> type, String description) {
    return word(name, Requests.apiNames(type), description);
  }

  /** Returns a string field whose description lists the given values. */
  static Field word(String name, String words, String description) {
    return text(name, "%s: %s".formatted(description, words));
  }

  /**
   * Returns a 64-bit integer field, such as a sequence value. It is encoded as a string, because
   * JavaScript and many other JSON parsers store numbers as doubles.
   */
  static Field value(String name, String description) {
    Field field = text(name, description);
    field.schema.put("pattern", "^-?[0-9]+$");
    return field;
  }

  /** Returns a field for an integer that a double represents exactly. */
  static Field number(String name, String description) {
    Field field = typed("integer", name, description);
    field.schema.put("format", "int64");
    return field;
  }

  /** Returns a bounded 32-bit integer field. */
  static Field number(String name, int min, int max, String description) {
    Field field = typed("integer", name, description);
    field.schema.put("format", "int32").put("minimum", min).put("maximum", max);
    return field;
  }

  static Field fraction(String name, String description) {
    return typed("number", name, description);
  }

  static Field flag(String name, String description) {
    return typed("boolean", name, description);
  }

  /** Returns an RFC 3339 timestamp field. */
  static Field time(String name, String description) {
    Field field = text(name, description);
    field.schema.put("format", "date-time");
    return field;
  }

  /** Returns a field that holds any JSON value. */
  static Field any(String name, String description) {
    return new Field(name, described(description), Presence.USUAL, List.of());
  }

  static Field object(String name, Model model, String description) {
    ObjectNode schema = model.reference().put("description", description);
    return new Field(name, schema, Presence.USUAL, List.of(model));
  }

  /** Returns an array of objects. */
  static Field objects(String name, Model model, String description) {
    Field field = typed("array", name, description);
    field.schema.set("items", model.reference());
    return new Field(name, field.schema, Presence.USUAL, List.of(model));
  }

  /** Returns an array of strings. */
  static Field texts(String name, String description) {
    Field field = typed("array", name, description);
    field.schema.putObject("items").put(TYPE, "string");
    return field;
  }

  /** Returns an object with arbitrary keys and string values. */
  static Field map(String name, String description) {
    Field field = typed("object", name, description);
    field.schema.putObject("additionalProperties").put(TYPE, "string");
    return field;
  }

  /** Returns a nullable copy. */
  Field nullable() {
    ObjectNode nullable = schema.deepCopy();
    if (schema.has(TYPE)) {
      nullable.putArray(TYPE).add(schema.path(TYPE)).add("null");
    } else {
      nullable.remove("$ref");
      nullable
          .putArray("oneOf")
          .add(JSON.objectNode().set("$ref", schema.path("$ref")))
          .add(JSON.objectNode().put(TYPE, "null"));
    }
    return new Field(name, nullable, presence, models);
  }

  /** Returns a copy that responses may omit. */
  Field optional() {
    return new Field(name, schema, Presence.AT_TIMES, models);
  }

  /** Returns a copy that requests must include. */
  Field required() {
    return new Field(name, schema, Presence.NEEDED, models);
  }

  /** Returns a copy with a maximum string length or array size. */
  Field max(int length) {
    boolean array = schema.path(TYPE).asText().equals("array");
    ObjectNode bounded = schema.deepCopy().put(array ? "maxItems" : "maxLength", length);
    return new Field(name, bounded, presence, models);
  }

  /** Returns this field as an OpenAPI path, query or header parameter. */
  ObjectNode parameter(String in) {
    ObjectNode parameter = JSON.objectNode().put("name", name).put("in", in);
    parameter.set("description", schema.path("description"));
    parameter.put("required", presence == Presence.NEEDED);
    parameter.set("schema", schema.deepCopy().without("description"));
    return parameter;
  }

  private static Field typed(String type, String name, String description) {
    return new Field(name, described(description).put(TYPE, type), Presence.USUAL, List.of());
  }

  private static ObjectNode described(String description) {
    return JSON.objectNode().put("description", description);
  }
}
