package io.tidemark.http.json;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts the API's records to and from JSON. The server reads requests with {@link RecordBinder}.
 */
public final class ApiJson {

  /** Ignores unknown fields, which a later release may add to a response. */
  public static final JsonMapper MAPPER =
      JsonMapper.builderWithJackson2Defaults()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
          .build();

  private ApiJson() {}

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
