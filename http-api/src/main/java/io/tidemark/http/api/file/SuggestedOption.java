package io.tidemark.http.api.file;

import java.util.List;

/**
 * An option to add to a request.
 *
 * @param name the query parameter, such as {@code allow_missing_refs}
 * @param value its value; {@code true} for a switch
 * @param reason what the option assumes or does, for the user to check
 * @param alternatives the other values, if only the user can tell which one is right
 */
public record SuggestedOption(String name, String value, String reason, List<String> alternatives) {

  /** Returns an option without alternatives. */
  public static SuggestedOption of(String name, String value, String reason) {
    return new SuggestedOption(name, value, reason, List.of());
  }
}
