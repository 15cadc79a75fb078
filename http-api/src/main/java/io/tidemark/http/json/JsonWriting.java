package io.tidemark.http.json;

import java.io.StringWriter;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonRecyclerPools;

/** Serializes a parsed JSON value. */
final class JsonWriting {

  private static final JsonFactory FACTORY =
      JsonFactory.builder().recyclerPool(JsonRecyclerPools.sharedConcurrentDequePool()).build();

  private JsonWriting() {}

  /** Returns a parsed value as compact JSON. */
  static String text(JsonValue value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
      write(json, value);
    }
    return text.toString();
  }

  /** The recursion is bounded by the parser's depth limit. */
  private static void write(JsonGenerator json, JsonValue value) {
    switch (value) {
      case JsonValue.Text(String text) -> json.writeString(text);
      case JsonValue.Numeral(String literal) -> json.writeNumber(literal);
      case JsonValue.Bool(boolean bool) -> json.writeBoolean(bool);
      case JsonValue.Null() -> json.writeNull();
      case JsonValue.Items(List<JsonValue> items) -> {
        json.writeStartArray();
        for (JsonValue item : items) {
          write(json, item);
        }
        json.writeEndArray();
      }
      case JsonValue.Members(List<JsonValue.Field> fields) -> {
        json.writeStartObject();
        for (JsonValue.Field field : fields) {
          json.writeName(field.name());
          write(json, field.value());
        }
        json.writeEndObject();
      }
    }
  }
}
