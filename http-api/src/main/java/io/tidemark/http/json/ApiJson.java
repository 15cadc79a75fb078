package io.tidemark.http.json;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts the API's records to and from JSON. The server reads requests with {@link RecordBinder}.
 */
public final class ApiJson {

  /**
   * Ignores unknown fields, which a later release may add to a response. Keeps no field names in
   * Jackson's shared tables, because clients choose some.
   */
  public static final JsonMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builderWithJackson2Defaults()
                  .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                  .disable(JsonFactory.Feature.INTERN_PROPERTY_NAMES)
                  .build())
          .configureForJackson2()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
          .build();

  private ApiJson() {}

  /**
   * Reads what a user wrote, and loses none of it.
   *
   * @throws JacksonException unless it is exactly one value, without a duplicate field
   */
  public static JsonNode readInput(String text) {
    return MAPPER
        .readerFor(JsonNode.class)
        .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
        .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
        .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .readValue(text);
  }

  /** Returns a record as UTF-8. */
  public static byte[] write(Object record) {
    return MAPPER.writeValueAsBytes(record);
  }

  /** Returns null for empty text, which is how responses represent it. */
  public static @Nullable String emptyToNull(String text) {
    return text.isEmpty() ? null : text;
  }

  /** Returns the name in JSON of a record component or parameter. */
  public static String fieldName(String javaName) {
    return PropertyNamingStrategies.SNAKE_CASE.nameForField(null, null, javaName);
  }
}
