package io.tidemark.client;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A JSON object in a response. Unknown fields are ignored. */
record JsonObject(Map<String, Object> fields) {

  /** Parses a response body. */
  static JsonObject of(byte[] body) throws MalformedResponseException {
    return parse(new String(body, StandardCharsets.UTF_8));
  }

  static JsonObject parse(String body) throws MalformedResponseException {
    return of(Json.read(body));
  }

  private static JsonObject of(Object value) throws MalformedResponseException {
    if (!(value instanceof Map<?, ?> members)) {
      throw new MalformedResponseException("not a JSON object");
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    members.forEach((name, member) -> fields.put((String) name, member));
    return new JsonObject(fields);
  }

  private <T> Optional<T> optional(String name, Class<T> type) throws MalformedResponseException {
    Object value = fields.get(name);
    if (value != null && !type.isInstance(value)) {
      throw new MalformedResponseException("the field %s is not a %s".formatted(name, type));
    }
    return Optional.ofNullable(type.cast(value));
  }

  /** Returns a string field; empty if it is missing. */
  String text(String name) throws MalformedResponseException {
    return optional(name, String.class).orElse("");
  }

  /** Returns a string field, unless it is missing or empty. */
  Optional<String> optionalText(String name) throws MalformedResponseException {
    return optional(name, String.class).filter(text -> !text.isEmpty());
  }

  String requiredText(String name) throws MalformedResponseException {
    return optional(name, String.class)
        .orElseThrow(
            () -> new MalformedResponseException("the field %s is missing".formatted(name)));
  }

  long number(String name) throws MalformedResponseException {
    return optional(name, Long.class).orElse(0L);
  }

  boolean flag(String name) throws MalformedResponseException {
    return optional(name, Boolean.class).orElse(false);
  }

  Optional<Instant> time(String name) throws MalformedResponseException {
    try {
      return optional(name, String.class).map(Instant::parse);
    } catch (DateTimeException e) {
      throw new MalformedResponseException(
          "the field %s is not a timestamp: %s".formatted(name, e));
    }
  }

  /** Returns an array of strings; empty if it is missing. */
  List<String> texts(String name) throws MalformedResponseException {
    List<String> texts = new ArrayList<>();
    for (Object item : optional(name, List.class).orElse(List.of())) {
      if (!(item instanceof String text)) {
        throw new MalformedResponseException(
            "the field %s must contain only strings".formatted(name));
      }
      texts.add(text);
    }
    return texts;
  }

  /** Returns an array of objects; empty if it is missing. */
  List<JsonObject> objects(String name) throws MalformedResponseException {
    List<JsonObject> objects = new ArrayList<>();
    for (Object item : optional(name, List.class).orElse(List.of())) {
      objects.add(of(item));
    }
    return objects;
  }
}
