package io.tidemark.http.json;

import io.tidemark.core.value.FieldFault;
import io.tidemark.http.json.JsonValue.Bool;
import io.tidemark.http.json.JsonValue.Field;
import io.tidemark.http.json.JsonValue.Items;
import io.tidemark.http.json.JsonValue.Members;
import io.tidemark.http.json.JsonValue.Null;
import io.tidemark.http.json.JsonValue.Numeral;
import io.tidemark.http.json.JsonValue.Text;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a request body, which a handler consumes one by one. Errors are collected, so that
 * the client sees all of them at once. Fields that are never consumed are rejected as unknown. A
 * {@code null} field is consumed like an omitted one.
 */
public final class JsonFields implements FieldErrors {

  /** The maximum number of errors reported for one body. */
  public static final int FAULTS_MAX = 20;

  /**
   * The limit up to which a double, the number type of many clients, represents every integer
   * exactly.
   */
  public static final long EXACT_MAX = 1L << 53;

  private static final Pattern INTEGER = Pattern.compile("-?(?:0|[1-9][0-9]*)");
  private static final int QUOTED_LENGTH_MAX = 64;

  private static final Instant TIME_EXAMPLE = Instant.parse("2024-01-01T00:00:00Z");
  private static final Pattern UNIX_TIME = Pattern.compile("[0-9]{9,14}");

  /** Smaller Unix times are taken as seconds; as milliseconds they would be before 1973. */
  private static final long UNIX_SECONDS_END = 100_000_000_000L;

  private final String prefix;
  private final Map<String, JsonValue> unconsumed = new LinkedHashMap<>();
  private final List<JsonFields> nested = new ArrayList<>();
  private final List<FieldFault> errors;

  /** Creates fields whose errors are recorded with {@code prefix} before the field name. */
  private JsonFields(String prefix, List<FieldFault> faults) {
    this.prefix = prefix;
    this.errors = faults;
  }

  /**
   * Parses a body.
   *
   * @param body a JSON object; an empty body or {@code null} is treated as an empty object
   */
  public static JsonFields parse(byte[] body) throws MalformedJsonException {
    return of(JsonParsing.parse(body));
  }

  /** Returns whether a valid body is empty or {@code null}, rather than an object. */
  public static boolean isAbsent(byte[] body) {
    try {
      JsonValue value = JsonParsing.parse(body);
      return value == null || value instanceof JsonValue.Null;
    } catch (MalformedJsonException e) {
      return false;
    }
  }

  static JsonFields of(@Nullable JsonValue body) {
    JsonFields fields = new JsonFields("", new ArrayList<>());
    switch (body) {
      case null -> {}
      case JsonValue.Null _ -> {} // Generated Go clients send this for an omitted body.
      case Members members -> fields.addAll("", members, fields.unconsumed);
      case JsonValue other ->
          fields.addError("body", "must be a JSON object, not " + described(other));
    }
    return fields;
  }

  /** Consumes a string. */
  public Optional<String> text(String name) {
    return switch (take(name)) {
      case null -> Optional.empty();
      case Text(String value) -> Optional.of(value);
      case JsonValue other -> {
        addError(name, "must be a string, not " + described(other));
        yield Optional.empty();
      }
    };
  }

  /** Consumes any value and returns it as compact JSON, or unquoted if it is a string. */
  public Optional<String> document(String name) {
    return switch (take(name)) {
      case null -> Optional.empty();
      case Text(String value) -> Optional.of(value);
      case JsonValue other -> Optional.of(JsonWriting.text(other));
    };
  }

  /** Consumes an integer, written as a JSON number without fraction or exponent. */
  public OptionalLong integer(String name, long min, long max) {
    JsonValue value = take(name);
    if (value == null) {
      return OptionalLong.empty();
    }
    if (value instanceof Numeral(String literal) && INTEGER.matcher(literal).matches()) {
      OptionalLong number = asLong(literal);
      if (number.isPresent() && number.getAsLong() >= min && number.getAsLong() <= max) {
        return number;
      }
    }
    addError(
        name, "must be an integer from %d to %d, not %s".formatted(min, max, described(value)));
    return OptionalLong.empty();
  }

  /** Consumes a boolean; false if omitted. */
  public boolean flag(String name) {
    return switch (take(name)) {
      case null -> false;
      case Bool(boolean value) -> value;
      case JsonValue other -> {
        addError(name, "must be true or false, not " + described(other));
        yield false;
      }
    };
  }

  /** Consumes a 64-bit integer, written as a string of digits or as a JSON number up to 2^53. */
  public OptionalLong wideInteger(String name) {
    JsonValue value = take(name);
    if (value == null) {
      return OptionalLong.empty();
    }
    String digits =
        switch (value) {
          case Text(String text) -> text;
          case Numeral(String literal) -> literal;
          case Bool _, Null _, Items _, Members _ -> "";
        };
    OptionalLong number = asLong(digits);
    if (!INTEGER.matcher(digits).matches()) {
      addError(name, "must be an integer, as a string or as a number, not " + described(value));
    } else if (number.isEmpty()) {
      addError(name, quoted(digits) + " does not fit in 63 bits");
    } else if (value instanceof Numeral && Math.abs(number.getAsLong()) > EXACT_MAX) {
      addError(
          name,
          digits + " is beyond 2^53, where JSON numbers are no longer exact; write it as a string");
    } else {
      return number;
    }
    return OptionalLong.empty();
  }

  /** Consumes an RFC 3339 timestamp. */
  public Optional<Instant> time(String name) {
    JsonValue value = take(name);
    if (value == null) {
      return Optional.empty();
    }
    String text =
        switch (value) {
          case Text(String given) -> given;
          case Numeral(String literal) -> literal;
          case Bool _, Null _, Items _, Members _ -> "";
        };
    try {
      return Optional.of(Instant.parse(text));
    } catch (DateTimeException e) {
      addError(
          name,
          "must be a time of RFC 3339, such as \"%s\", not %s"
              .formatted(exampleTime(text), described(value)));
      return Optional.empty();
    }
  }

  /** Returns an example for the error message: the input as a Unix time if it looks like one. */
  private static Instant exampleTime(String text) {
    if (!UNIX_TIME.matcher(text).matches()) {
      return TIME_EXAMPLE;
    }
    long count = Long.parseLong(text);
    return count < UNIX_SECONDS_END ? Instant.ofEpochSecond(count) : Instant.ofEpochMilli(count);
  }

  /**
   * Adds a query parameter as if it were a body field. Records an error if the body has a different
   * value.
   */
  public void addText(String name, String value) {
    add(name, new Text(value));
  }

  /** Like {@link #addText}, for a numeric field. */
  public void addNumber(String name, String value) {
    add(name, INTEGER.matcher(value).matches() ? new Numeral(value) : new Text(value));
  }

  private void add(String name, JsonValue inQuery) {
    if (!has(name)) {
      unconsumed.put(name, inQuery);
      return;
    }
    JsonValue inBody = unconsumed.get(name);
    if (inBody != null && !inBody.equals(inQuery)) {
      addError(
          name,
          "is %s in the query, but %s in the body; give one of them"
              .formatted(described(inQuery), described(inBody)));
    }
  }

  /** Consumes a nested object, whose errors are reported with the body's; empty if omitted. */
  public Optional<JsonFields> object(String name) {
    return switch (take(name)) {
      case null -> Optional.empty();
      case Members members -> {
        JsonFields fields = new JsonFields(prefix + name + ".", errors);
        fields.addAll("", members, fields.unconsumed);
        nested.add(fields);
        yield Optional.of(fields);
      }
      case JsonValue other -> {
        addError(name, "must be an object, not " + described(other));
        yield Optional.empty();
      }
    };
  }

  /** Consumes an array of objects, whose errors are reported with the body's; empty if omitted. */
  public List<JsonFields> objects(String name) {
    List<JsonFields> objects = new ArrayList<>();
    for (JsonValue item : items(name, "must be an array of objects")) {
      if (item instanceof Members members) {
        JsonFields fields =
            new JsonFields("%s%s[%d].".formatted(prefix, name, objects.size()), errors);
        fields.addAll("", members, fields.unconsumed);
        nested.add(fields);
        objects.add(fields);
      } else {
        addError(name, "must be an array of objects, not of " + described(item));
      }
    }
    return objects;
  }

  /** Consumes an array of strings; empty if omitted. */
  public List<String> strings(String name) {
    List<String> strings = new ArrayList<>();
    for (JsonValue item : items(name, "must be an array of strings")) {
      if (item instanceof Text(String text)) {
        strings.add(text);
      } else {
        addError(name, "must be an array of strings, not of " + described(item));
      }
    }
    return strings;
  }

  private List<JsonValue> items(String name, String wanted) {
    return switch (take(name)) {
      case null -> List.of();
      case Items(List<JsonValue> values) -> values;
      case JsonValue other -> {
        addError(name, wanted + ", not " + described(other));
        yield List.of();
      }
    };
  }

  /** Consumes an object with string values; empty if omitted. */
  public SortedMap<String, String> texts(String name) {
    SortedMap<String, String> texts = new TreeMap<>();
    switch (take(name)) {
      case null -> {}
      case Members members -> {
        Map<String, JsonValue> values = new LinkedHashMap<>();
        addAll(name + ".", members, values);
        values.forEach((key, value) -> {
          if (value instanceof Text(String text)) {
            texts.put(key, text);
          } else {
            addError(name + "." + quoted(key), "must be a string, not " + described(value));
          }
        });
      }
      case JsonValue other ->
          addError(name, "must be an object of strings, not " + described(other));
    }
    return texts;
  }

  /**
   * Consumes an object whose values are strings, booleans, integers or arrays of these, and returns
   * each as a list of text; empty if omitted.
   */
  SortedMap<String, List<String>> alternatives(String name) {
    SortedMap<String, List<String>> lists = new TreeMap<>();
    object(name)
        .ifPresent(object -> {
          object.unconsumed.forEach((key, value) -> {
            List<JsonValue> items =
                value instanceof Items(List<JsonValue> all) ? all : List.of(value);
            lists.put(key, items.stream().map(item -> object.scalar(key, item)).toList());
          });
          object.unconsumed.clear();
        });
    return lists;
  }

  private String scalar(String name, JsonValue value) {
    return switch (value) {
      case Text(String text) -> text;
      case Bool(boolean bool) -> String.valueOf(bool);
      case Numeral(String literal) when INTEGER.matcher(literal).matches() -> literal;
      case JsonValue other -> {
        addError(
            quoted(name),
            "must be a string, a boolean, an integer or an array of these, not "
                + described(other));
        yield described(other);
      }
    };
  }

  /** Returns whether there are no unconsumed fields and no errors. */
  public boolean isEmpty() {
    return unconsumed.isEmpty() && errors.isEmpty();
  }

  /** Returns whether a field is present and not {@code null}, without consuming it. */
  public boolean has(String name) {
    JsonValue value = unconsumed.get(name);
    return value != null && !(value instanceof Null);
  }

  /** Returns whether a field is an array, without consuming it. */
  public boolean isArray(String name) {
    return unconsumed.get(name) instanceof Items;
  }

  /** Returns whether a field is present and {@code null}, without consuming it. */
  public boolean isNull(String name) {
    return unconsumed.get(name) instanceof Null;
  }

  /** Returns whether an unconsumed field is absent, and not even {@code null}. */
  public boolean omits(String name) {
    return !unconsumed.containsKey(name);
  }

  /**
   * Consumes a field that must be omitted or {@code null}, and otherwise records the given error.
   */
  public void forbid(String name, String why) {
    if (take(name) != null) {
      addError(name, why);
    }
  }

  /** Accepts a field, whatever its value. */
  public void ignore(String name) {
    take(name);
  }

  @Override
  public void addError(String name, String detail) {
    String field = prefix + name;
    if (errors.size() < FAULTS_MAX
        && errors.stream().noneMatch(noted -> noted.field().equals(field))) {
      errors.add(new FieldFault(field, detail));
    }
  }

  /** Returns all errors, including unknown fields. Call it after consuming every known field. */
  public List<FieldFault> errors() {
    unconsumed.keySet().forEach(name -> addError(quoted(name), "is not a field of this request"));
    unconsumed.clear();
    nested.forEach(JsonFields::errors);
    nested.clear();
    return List.copyOf(errors);
  }

  private @Nullable JsonValue take(String name) {
    JsonValue value = unconsumed.remove(name);
    return value instanceof Null ? null : value;
  }

  private void addAll(String prefix, Members members, Map<String, JsonValue> into) {
    for (Field field : members.fields()) {
      if (into.putIfAbsent(field.name(), field.value()) != null) {
        addError(prefix + quoted(field.name()), "is given more than once");
      }
    }
  }

  /** Parses a 64-bit integer; empty if the text is not one. */
  private static OptionalLong asLong(String digits) {
    try {
      return OptionalLong.of(Long.parseLong(digits));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  private static String described(JsonValue value) {
    return switch (value) {
      case Text(String text) -> "the string \"" + quoted(text) + "\"";
      case Numeral(String literal) -> quoted(literal);
      case Bool(boolean bool) -> String.valueOf(bool);
      case Null() -> "null";
      case Items _ -> "an array";
      case Members _ -> "an object";
    };
  }

  private static String quoted(String text) {
    if (text.length() <= QUOTED_LENGTH_MAX) {
      return text;
    }
    // Don't split a surrogate pair: half of one can't be encoded as UTF-8.
    boolean splits = Character.isHighSurrogate(text.charAt(QUOTED_LENGTH_MAX - 1));
    return text.substring(0, splits ? QUOTED_LENGTH_MAX - 1 : QUOTED_LENGTH_MAX) + "...";
  }
}
