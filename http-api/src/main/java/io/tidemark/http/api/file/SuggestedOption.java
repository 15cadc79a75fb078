package io.tidemark.http.api.file;

import java.util.List;

/**
 * An option to add to a request.
 *
 * @param name the query parameter, such as {@code allow_missing_refs}
 * @param value its value; {@code true} for a switch
 * @param reason what the option assumes or does, for the user to check
 * @param alternatives the other values, if only the user can tell which one is right
 * @param needsAnswer whether this is a question: the value is only one of the answers, so let the
 *     user choose, and preselect none
 */
public record SuggestedOption(
    String name, String value, String reason, List<String> alternatives, boolean needsAnswer) {

  /** Returns an option whose first value the file makes likely. */
  public static SuggestedOption likely(String name, List<String> values, String reason) {
    return new SuggestedOption(
        name, values.getFirst(), reason, values.subList(1, values.size()), false);
  }

  /** Returns an option whose value the user must choose. The reason describes the first answer. */
  public static SuggestedOption question(String name, List<String> answers, String reason) {
    return new SuggestedOption(
        name, answers.getFirst(), reason, answers.subList(1, answers.size()), true);
  }

  /** Returns an option without alternatives. */
  public static SuggestedOption of(String name, String value, String reason) {
    return new SuggestedOption(name, value, reason, List.of(), false);
  }
}
