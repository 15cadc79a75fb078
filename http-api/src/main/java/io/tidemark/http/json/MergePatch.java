package io.tidemark.http.json;

import io.tidemark.http.json.JsonValue.Field;
import io.tidemark.http.json.JsonValue.Members;
import io.tidemark.http.json.JsonValue.Null;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * A JSON merge patch (RFC 7396): its fields replace those of an object, {@code null} removes one,
 * and nested objects are merged in the same way.
 */
public final class MergePatch {

  private MergePatch() {}

  /**
   * Applies a patch. A top-level field that the patch removes is kept as {@code null}, which is
   * treated as omitted, so that unknown fields are still rejected. Duplicate fields in the patch
   * are rejected too.
   *
   * @param object a JSON object
   * @param without fields to drop from the object first
   * @param patch a request body; an empty one changes nothing
   */
  public static JsonFields merged(byte[] object, Set<String> without, byte[] patch)
      throws MalformedJsonException {
    if (!(JsonParsing.parse(object) instanceof Members target)) {
      throw new IllegalArgumentException("only an object can be merged with");
    }
    List<Field> kept =
        target.fields().stream().filter(field -> !without.contains(field.name())).toList();
    return switch (JsonParsing.parse(patch)) {
      case null -> JsonFields.of(new Members(kept));
      case Members members -> JsonFields.of(merged(kept, members, true));
      case JsonValue _ -> {
        JsonFields fields = JsonFields.of(new Members(kept));
        fields.addError("body", "must be a JSON object with the fields to change");
        yield fields;
      }
    };
  }

  private static Members merged(List<Field> target, Members patch, boolean nullsStay) {
    Set<String> named = new HashSet<>();
    patch.fields().forEach(field -> named.add(field.name()));
    List<Field> fields = new ArrayList<>();
    target.stream().filter(field -> !named.contains(field.name())).forEach(fields::add);
    for (Field field : patch.fields()) {
      if (field.value() instanceof Members inner) {
        fields.add(new Field(field.name(), merged(membersOf(target, field.name()), inner, false)));
      } else if (nullsStay || !(field.value() instanceof Null)) {
        fields.add(field);
      }
    }
    return new Members(fields);
  }

  /** Returns the patch that turns one object into another. A missing field equals a null one. */
  public static Map<String, Object> between(JsonNode from, JsonNode to) {
    Map<String, Object> patch = new TreeMap<>();
    Set<String> names = new HashSet<>();
    names.addAll(from.propertyNames());
    names.addAll(to.propertyNames());
    for (String name : names) {
      JsonNode old = from.has(name) ? from.get(name) : NullNode.instance;
      JsonNode next = to.has(name) ? to.get(name) : NullNode.instance;
      if (!old.equals(next)) {
        patch.put(name, old.isObject() && next.isObject() ? between(old, next) : next);
      }
    }
    return patch;
  }

  /** Returns the fields of a nested object, or an empty list if there is no such object. */
  private static List<Field> membersOf(List<Field> target, String name) {
    return target.stream()
        .filter(field -> field.name().equals(name))
        .map(Field::value)
        .filter(Members.class::isInstance)
        .map(value -> ((Members) value).fields())
        .findFirst()
        .orElse(List.of());
  }
}
