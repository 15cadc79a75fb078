package io.tidemark.tools.ids;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Allows a command's single ID argument to begin with a dash, as one {@code nanoid} in 64 does. An
 * argument is taken as the ID if it is not a known option, doesn't look like a mistyped one, and no
 * other ID is present.
 */
final class DashedId implements IParameterPreprocessor {

  /** Marks the end of the options. */
  private static final String END_OF_OPTIONS = "--";

  private static final Pattern OPTION_LIKE = Pattern.compile("--[a-z]+(-[a-z]+)*(=.*)?|-[a-z]");

  /** Moves the ID after the options. The top of the stack is the next argument. */
  @Override
  public boolean preprocess(
      Stack<String> arguments,
      CommandSpec command,
      @Nullable ArgSpec argument,
      Map<String, Object> information) {
    List<Integer> dashed = new ArrayList<>();
    for (int i = arguments.size() - 1; i >= 0; i--) {
      String word = arguments.get(i);
      OptionSpec option = command.findOption(word);
      if (option != null) {
        i -= option.arity().min();
      } else if (word.equals(END_OF_OPTIONS) || !word.startsWith("-")) {
        return false;
      } else if (!hasValueAttached(command, word) && !OPTION_LIKE.matcher(word).matches()) {
        dashed.add(i);
      }
    }
    if (dashed.size() == 1) {
      String id = arguments.remove(dashed.getFirst().intValue());
      arguments.addAll(0, List.of(id, END_OF_OPTIONS));
    }
    return false;
  }

  /**
   * Returns whether an argument is an option with its value, like {@code --output=json} or -ojson.
   */
  private static boolean hasValueAttached(CommandSpec command, String word) {
    int equals = word.indexOf('=');
    if (equals > 0 && command.findOption(word.substring(0, equals)) != null) {
      return true;
    }
    OptionSpec option = command.findOption(word.substring(0, Math.min(2, word.length())));
    if (option == null || option.arity().min() == 0 || word.startsWith(END_OF_OPTIONS)) {
      return false;
    }
    Iterable<String> candidates = option.completionCandidates();
    if (candidates != null) {
      for (String candidate : candidates) {
        if (candidate.equalsIgnoreCase(word.substring(2))) {
          return true;
        }
      }
    }
    return candidates == null;
  }
}
