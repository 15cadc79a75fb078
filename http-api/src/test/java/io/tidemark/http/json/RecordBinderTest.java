package io.tidemark.http.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.api.Page;
import io.tidemark.http.api.transaction.Reason;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Public, because the binder only accepts public records. */
public final class RecordBinderTest {

  public enum Color {
    RED,
    DARK_BLUE
  }

  public record Part(String name) {}

  public record Types(
      String someText,
      Boolean flag,
      Integer small,
      Long large,
      @LongAsString Long wide,
      Instant time,
      Object any,
      Part part,
      List<String> words,
      List<Part> parts,
      Map<String, String> labels) {}

  public record Constraints(
      @Min(1) @Max(5) @Nullable Integer count,
      @Min(0) @Max(9) @Nullable Long large,
      @LongAsString @Nullable Long wide,
      @LongAsString @Min(1) @Max(9) @Nullable Long limit,
      @Size(max = 3) @Nullable String note,
      @Size(min = 1, max = 2) @Nullable List<String> words,
      @Size(max = 1, message = "is too long") @Nullable String letter,
      @DurationString @Nullable String ttl,
      @Schema(oneOf = Color.class) @Nullable String color) {}

  public record Rules(@NotNull(message = "is needed") String name, @Nullable List<Part> parts)
      implements Validated {
    @Override
    public void validate(FieldErrors errors) {
      if (!name.startsWith("a")) {
        errors.addError("name", "must start with a");
      }
    }
  }

  private static final List<String> TEXTS =
      List.of(
          "",
          "a",
          "A b",
          "15m",
          "999999999d",
          "0",
          "-1",
          "9223372036854775807",
          "9223372036854775808",
          "2026-01-01T00:00:00Z",
          "+1000000000-12-31T23:59:59Z",
          "https://a.example/b?c",
          "http://[",
          "%",
          "*",
          "{",
          "{seq}",
          "\n",
          "a:1",
          "Europe/Berlin",
          "sequence",
          "x".repeat(5_000));
  private static final List<Object> SCALARS =
      List.of(
          true,
          false,
          0,
          1,
          -1,
          12,
          64,
          1.5,
          1e300,
          Integer.MAX_VALUE,
          Long.MAX_VALUE,
          Long.MIN_VALUE,
          List.of(),
          Map.of());

  private static <T> T bind(String json, Class<T> type) throws MalformedJsonException {
    JsonFields fields = JsonFields.parse(json.getBytes(UTF_8));
    T bound = RecordBinder.bind(fields, type);
    assertEquals(List.of(), fields.errors());
    return bound;
  }

  private static List<String> errors(String json, Class<?> type) throws MalformedJsonException {
    JsonFields fields = JsonFields.parse(json.getBytes(UTF_8));
    RecordBinder.bind(fields, type);
    return fields.errors().stream().map(error -> error.field() + " " + error.detail()).toList();
  }

  @Test
  void bindsEverySupportedType() throws MalformedJsonException {
    String json =
        """
        {"some_text":"a", "flag":true, "small":1, "large":4294967296, "wide":"9223372036854775807",
         "time":"1970-01-01T00:00:01Z", "any":{"a": [1, null]}, "part":{"name":"b"},
         "words":["c"], "parts":[{"name":"d"}], "labels":{"e":"f"}}
        """;
    assertEquals(
        new Types(
            "a",
            true,
            1,
            1L << 32,
            Long.MAX_VALUE,
            Instant.ofEpochSecond(1),
            "{\"a\":[1,null]}",
            new Part("b"),
            List.of("c"),
            List.of(new Part("d")),
            Map.of("e", "f")),
        bind(json, Types.class));
  }

  @Test
  void reportsEveryMissingFieldAtOnce() throws MalformedJsonException {
    assertEquals(
        Stream.of("some_text flag small large wide time any part words parts labels".split(" ", -1))
            .map(name -> name + " is required")
            .toList(),
        errors("{\"flag\":null}", Types.class));
  }

  @Test
  void reportsEveryWrongTypeAtOnce() throws MalformedJsonException {
    String json =
        """
        {"some_text":1, "flag":"true", "small":4294967296, "large":1.5, "wide":true, "time":"now",
         "any":1, "part":[], "words":[1], "parts":{}, "labels":{"a":1}}
        """;
    assertLinesMatch(
        List.of(
            "some_text must be a string.*",
            "flag must be true or false.*",
            "small must be an integer.*",
            "large must be an integer.*",
            "wide must be an integer.*",
            "time must be a time.*",
            "part must be an object.*",
            "words must be an array of strings.*",
            "parts must be an array of objects.*",
            "labels.a must be a string.*"),
        errors(json, Types.class));
  }

  @Test
  void omittedAndNullFieldsAreNull() throws MalformedJsonException {
    assertEquals(
        new Constraints(null, null, null, null, null, null, null, null, null),
        bind("{\"count\":null}", Constraints.class));
  }

  @Test
  void acceptsValuesAtTheBounds() throws MalformedJsonException {
    String json =
        """
        {"count":5, "large":0, "wide":9007199254740992, "limit":"9", "note":"abc", "words":["a"],
         "letter":"a", "ttl":"15m", "color":"dark_blue"}
        """;
    assertEquals(
        new Constraints(5, 0L, 1L << 53, 9L, "abc", List.of("a"), "a", "15m", "dark_blue"),
        bind(json, Constraints.class));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          count  | 0                     | must be an integer from 1 to 5, not 0
          count  | 6                     | must be an integer from 1 to 5, not 6
          large  | 10                    | must be an integer from 0 to 9, not 10
          wide   | 9007199254740993      | 9007199254740993 is beyond 2.53.*
          wide   | "9223372036854775808" | 9223372036854775808 does not fit in 63 bits
          limit  | "0"                   | must be at least 1.*
          limit  | "10"                  | must be at most 9.*
          note   | "abcd"                | has more than 3 characters
          words  | []                    | must have 1 to 2 items
          words  | ["a","b","c"]         | must have 1 to 2 items
          letter | "ab"                  | is too long
          ttl    | 15                    | must be a positive whole number and a unit.*
          color  | "RED"                 | must be one of red, dark_blue
          """)
  void enforcesConstraints(String field, String value, String error) throws MalformedJsonException {
    assertLinesMatch(
        List.of(field + " " + error),
        errors("{\"%s\":%s}".formatted(field, value), Constraints.class));
  }

  @Test
  void aMissingFieldIsNotAlsoReportedByItsRule() throws MalformedJsonException {
    assertEquals(List.of("name is needed"), errors("{}", Rules.class));
  }

  @Test
  void reportsDuplicateMissingInvalidAndUnknownFieldsTogether() throws MalformedJsonException {
    String json =
        """
        {"name":"b", "other":1, "parts":[{"name":"a", "name":"a"}, {"size":1}]}
        """;
    assertEquals(
        List.of(
            "parts[0].name is given more than once",
            "parts[1].name is required",
            "name must start with a",
            "other is not a field of this request",
            "parts[1].size is not a field of this request"),
        errors(json, Rules.class));
  }

  /** Finds the API's records that are validated, or documented as a request body. */
  static List<Class<?>> requestRecords()
      throws IOException, URISyntaxException, ClassNotFoundException {
    Path classes = Path.of(Page.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> bodies =
        ApiJson.MAPPER
            .readTree(classes.resolve("META-INF/swagger/openapi.json").toFile())
            .findValues("requestBody")
            .stream()
            .map(body -> body.findPath("$ref").asString().replaceAll(".*[/.]", ""))
            .toList();
    List<Class<?>> records = new ArrayList<>();
    try (Stream<Path> files = Files.walk(classes.resolve("io/tidemark/http/api"))) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String name = classes.relativize(file).toString().replace(File.separatorChar, '.');
        Class<?> type = Class.forName(name.replaceFirst("\\.class$", ""));
        if (type.isRecord()
            && (Validated.class.isAssignableFrom(type) || bodies.contains(schemaName(type)))) {
          records.add(type);
        }
      }
    }
    assertTrue(records.contains(Reason.class), records::toString);
    return records;
  }

  private static String schemaName(Class<?> type) {
    Schema schema = type.getAnnotation(Schema.class);
    return schema == null || schema.name().isEmpty() ? type.getSimpleName() : schema.name();
  }

  @ParameterizedTest
  @MethodSource("requestRecords")
  void randomJsonIsAcceptedOrRejectedWithoutAnException(Class<?> type) {
    Random random = new Random(39);
    for (int i = 0; i < 500; i++) {
      String json = ApiJson.MAPPER.writeValueAsString(randomValue(random, type));
      assertTrue(
          assertDoesNotThrow(() -> errors(json, type), json).size() <= JsonFields.FAULTS_MAX);
    }
  }

  /** Mostly has the expected shape, so that values reach the rules behind the type checks. */
  private static Object randomValue(Random random, Type type) {
    if (random.nextInt(10) == 0) {
      return pick(random, random.nextBoolean() ? TEXTS : SCALARS);
    } else if (type instanceof ParameterizedType generic) {
      Type item = generic.getActualTypeArguments()[0];
      return generic.getRawType().equals(Map.class)
          ? Map.of(pick(random, TEXTS), randomValue(random, item))
          : Stream.generate(() -> randomValue(random, item)).limit(random.nextInt(4)).toList();
    } else if (type instanceof Class<?> record && record.isRecord()) {
      Map<String, Object> fields = new LinkedHashMap<>();
      int percentGiven = random.nextInt(150);
      for (RecordComponent component : record.getRecordComponents()) {
        if (random.nextInt(100) < percentGiven) {
          fields.put(
              ApiJson.fieldName(component.getName()),
              randomValue(random, component.getGenericType()));
        }
      }
      return fields;
    }
    return pick(random, type.equals(String.class) || type.equals(Instant.class) ? TEXTS : SCALARS);
  }

  private static Object pick(Random random, List<?> values) {
    return values.get(random.nextInt(values.size()));
  }
}
