package io.tidemark.http.json;

import io.tidemark.http.json.JsonValue.Bool;
import io.tidemark.http.json.JsonValue.Field;
import io.tidemark.http.json.JsonValue.Items;
import io.tidemark.http.json.JsonValue.Members;
import io.tidemark.http.json.JsonValue.Null;
import io.tidemark.http.json.JsonValue.Numeral;
import io.tidemark.http.json.JsonValue.Text;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.util.JsonRecyclerPools;

/** A strict JSON parser: one value, valid UTF-8, no trailing content, bounded depth. */
final class JsonParsing {

  /** The maximum nesting depth, far more than the API's own fields need. */
  static final int DEPTH_MAX = 16;

  /** Duplicate fields are accepted here, so that {@link JsonFields} can report them by name. */
  private static final JsonFactory FACTORY =
      new JsonFactoryBuilder()
          // The default pool is per thread, but every request has a new virtual thread.
          .recyclerPool(JsonRecyclerPools.sharedConcurrentDequePool())
          // Field names are untrusted input and must not be retained in a global table.
          .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
          .disable(JsonFactory.Feature.INTERN_PROPERTY_NAMES)
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
          .build();

  private static final String BYTE_ORDER_MARK = "\ufeff";

  private JsonParsing() {}

  /**
   * Parses a whole body.
   *
   * @return null if the body is empty or only whitespace
   */
  static @Nullable JsonValue parse(byte[] body) throws MalformedJsonException {
    if (body.length == 0) {
      return null;
    }
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), decoded(body))) {
      JsonToken first = parser.nextToken();
      if (first == null) {
        return null;
      }
      JsonValue value = value(parser, first);
      if (parser.nextToken() != null) {
        throw new MalformedJsonException(
            "the body has more content after its JSON value (%s)"
                .formatted(JsonErrors.place(parser.currentLocation())));
      }
      return value;
    } catch (JacksonException e) {
      throw new MalformedJsonException("the body is not valid JSON: " + JsonErrors.describe(e));
    }
  }

  /**
   * Decodes strictly. Jackson would accept some invalid sequences and auto-detect UTF-16 and
   * UTF-32.
   */
  private static String decoded(byte[] body) throws MalformedJsonException {
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
      // Windows editors and shells add a byte order mark (RFC 8259 section 8.1).
      return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    } catch (CharacterCodingException e) {
      throw new MalformedJsonException("the body is not valid UTF-8");
    }
  }

  private static JsonValue value(JsonParser parser, JsonToken token) throws MalformedJsonException {
    return switch (token) {
      case START_OBJECT -> members(parser);
      case START_ARRAY -> items(parser);
      case VALUE_STRING -> new Text(text(parser));
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new Numeral(parser.getString());
      case VALUE_TRUE -> new Bool(true);
      case VALUE_FALSE -> new Bool(false);
      case VALUE_NULL -> new Null();
      case END_OBJECT, END_ARRAY, PROPERTY_NAME, VALUE_EMBEDDED_OBJECT, NOT_AVAILABLE ->
          throw new IllegalStateException("a JSON value can't start with " + token);
    };
  }

  private static Members members(JsonParser parser) throws MalformedJsonException {
    List<Field> fields = new ArrayList<>();
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = text(parser);
      fields.add(new Field(name, value(parser, parser.nextToken())));
    }
    return new Members(fields);
  }

  private static Items items(JsonParser parser) throws MalformedJsonException {
    List<JsonValue> values = new ArrayList<>();
    for (JsonToken token = parser.nextToken();
        token != JsonToken.END_ARRAY;
        token = parser.nextToken()) {
      values.add(value(parser, token));
    }
    return new Items(values);
  }

  /** Returns the current string, rejecting unpaired surrogates (RFC 8259 section 8.2). */
  private static String text(JsonParser parser) throws MalformedJsonException {
    String text = parser.getString();
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        if (!Character.isSurrogatePair(
            text.charAt(i), i + 1 < text.length() ? text.charAt(i + 1) : 0)) {
          throw new MalformedJsonException(
              "a string holds half of a surrogate pair (%s)"
                  .formatted(JsonErrors.place(parser.currentLocation())));
        }
        i++;
      }
    }
    return text;
  }
}
