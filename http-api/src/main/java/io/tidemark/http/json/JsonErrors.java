package io.tidemark.http.json;

import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;

/**
 * Describes a JSON syntax error for the person who wrote the JSON. Jackson's messages name its own
 * classes and features and quote the input, so they only select a description and are never shown.
 */
public final class JsonErrors {

  /** A phrase in Jackson's message and the description that replaces it. The first match wins. */
  private record Cause(String phrase, String description) {}

  private static final List<Cause> CAUSES =
      List.of(
          new Cause("Duplicate", "a field is given twice"),
          new Cause("Trailing token", "there is more text after the first value"),
          new Cause("No content", "it is empty"),
          new Cause("comment", "JSON has no comments; remove them"),
          new Cause("('#'", "JSON has no comments; remove them"),
          new Cause("nesting depth", "arrays and objects are nested too deeply"),
          new Cause("exceeds the maximum", "a name, string or number is too long"),
          new Cause("end-of-input", "it ends too soon; close every string, array and object"),
          new Cause("close marker", "a closing bracket does not match the opening one"),
          new Cause("Non-standard token", "NaN and Infinity are not JSON numbers"),
          new Cause("numeric value", "a number is malformed; write it like 7, -7 or 0.5"),
          new Cause("escape", "a string has a control character or an invalid \\ escape"),
          new Cause("colon", "a colon is expected after the field name"),
          new Cause(
              "property name", "a field name in double quotes is expected, and no trailing comma"),
          new Cause("comma", "a comma or a closing bracket is expected"),
          new Cause("value", "a value is expected; strings need double quotes"),
          new Cause("Unrecognized token", "a value is expected; strings need double quotes"));

  private JsonErrors() {}

  /** Describes the error, with its position if known. */
  public static String describe(JacksonException error) {
    // An unquoted word of the input must not select the description.
    String message =
        String.valueOf(error.getOriginalMessage()).replaceFirst("(?<=token) '[^']*'", "");
    String description =
        CAUSES.stream()
            .filter(cause -> message.contains(cause.phrase()))
            .map(Cause::description)
            .findFirst()
            .orElse("there is an unexpected character");
    TokenStreamLocation location = error.getLocation();
    return location == null ? description : "%s (%s)".formatted(description, place(location));
  }

  static String place(TokenStreamLocation location) {
    return "line %d, column %d".formatted(location.getLineNr(), location.getColumnNr());
  }
}
