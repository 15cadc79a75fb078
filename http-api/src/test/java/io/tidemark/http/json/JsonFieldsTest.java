package io.tidemark.http.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.value.FieldFault;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JsonFieldsTest {

  private static JsonFields fields(String json) throws MalformedJsonException {
    return JsonFields.parse(json.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void onlyTheFirstErrorOfAFieldIsKept() throws Exception {
    JsonFields fields = fields("{\"id\":12345}");
    assertEquals(Optional.empty(), fields.text("id"));
    fields.addError("id", "is required");
    assertEquals(List.of(new FieldFault("id", "must be a string, not 12345")), fields.errors());
  }

  @Test
  void anRfc3339TimeIsParsed() throws Exception {
    assertEquals(
        Optional.of(Instant.parse("2024-01-01T00:00:00.123Z")),
        fields("{\"at\":\"2024-01-01T00:00:00.123Z\"}").time("at"));
    assertEquals(Optional.empty(), fields("{\"at\":null}").time("at"));
  }

  /** The intended time is clear, so the message shows it in a form that can be copied. */
  @ParameterizedTest
  @CsvSource({
    "1288834974657,2010-11-04T01:42:54.657Z",
    "1704067200,2024-01-01T00:00:00Z",
    "'\"1704067200000\"',2024-01-01T00:00:00Z",
    "'\"yesterday\"',2024-01-01T00:00:00Z",
    "-1,2024-01-01T00:00:00Z",
    "true,2024-01-01T00:00:00Z"
  })
  void aTimeInAnotherFormatIsRefusedWithTheCorrectForm(String given, String right)
      throws Exception {
    JsonFields fields = fields("{\"at\":%s}".formatted(given));
    assertEquals(Optional.empty(), fields.time("at"));
    String reported = given.startsWith("\"") ? "the string " + given : given;
    assertEquals(
        List.of(
            new FieldFault(
                "at",
                "must be a time of RFC 3339, such as \"%s\", not %s".formatted(right, reported))),
        fields.errors());
  }
}
