package io.tidemark.http.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;

/** Serializes a parsed JSON value. */
final class JsonWriting {

  private static final JsonFactory FACTORY =
      JsonFactory.builder().recyclerPool(JsonRecyclerPools.sharedConcurrentDequePool()).build();

  private JsonWriting() {}

  /** Returns a parsed value as compact JSON. */
  static String text(JsonValue value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = FACTORY.createGenerator(text)) {
      write(json, value);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory can't fail", e);
    }
    return text.toString();
  }

  /** The recursion is bounded by the parser's depth limit. */
  private static void write(JsonGenerator json, JsonValue value) throws IOException {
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
          json.writeFieldName(field.name());
          write(json, field.value());
        }
        json.writeEndObject();
      }
    }
  }
}
