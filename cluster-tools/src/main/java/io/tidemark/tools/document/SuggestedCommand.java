package io.tidemark.tools.document;

import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.table.Cells;
import io.tidemark.tools.output.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Writes the user's command line with further options, quoted for a POSIX shell. */
final class SuggestedCommand {

  /** No option accepts this, so a command that is pasted unread decides nothing. */
  private static final String ANSWER = "ANSWER";

  private SuggestedCommand() {}

  /** Returns the command, and then what each added option does. */
  static List<String> lines(CommandSpec spec, List<SuggestedOption> options) {
    List<String> words = new ArrayList<>(spec.root().commandLine().getParseResult().originalArgs());
    List<String> explanations = new ArrayList<>();
    for (SuggestedOption option : options) {
      if (option.name().equals("column")) {
        removeColumn(words, option.value().substring(0, option.value().indexOf('=') + 1));
      }
      List<String> added =
          words(spec, option.name(), option.needsAnswer() ? blank(option) : option.value());
      words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), added);
      if (option.needsAnswer()) {
        explanations.add("  choose " + answers(spec, option));
        continue;
      }
      String alternatives =
          option.alternatives().stream()
              .map(ShellWords::quoted)
              .collect(Collectors.joining(" or "));
      explanations.add(
          "  %s %s%s"
              .formatted(
                  ShellWords.joined(added),
                  Cells.oneLine(option.reason()),
                  alternatives.isEmpty() ? "" : "; otherwise write " + alternatives));
    }
    List<String> lines = new ArrayList<>(List.of("check that these options are right:"));
    lines.addAll(explanations);
    lines.add(
        options.stream().anyMatch(SuggestedOption::needsAnswer)
            ? "then run this, with your choice in place of each %s:".formatted(ANSWER)
            : "then run:");
    lines.add("  " + spec.root().name() + " " + ShellWords.joined(words));
    return lines;
  }

  static String flag(String name) {
    return "--" + name.replace('_', '-');
  }

  private static String blank(SuggestedOption question) {
    return question.value().substring(0, question.value().lastIndexOf('=') + 1) + ANSWER;
  }

  private static String answers(CommandSpec spec, SuggestedOption question) {
    return Stream.concat(Stream.of(question.value()), question.alternatives().stream())
        .map(value -> ShellWords.joined(words(spec, question.name(), value)))
        .collect(Collectors.joining(" or "));
  }

  private static List<String> words(CommandSpec spec, String name, String value) {
    String flag = flag(name);
    if (spec.findOption(flag).arity().max() == 0) {
      return List.of(flag);
    }
    // On its own, such a value would be taken for an option or a file of arguments.
    return (value.startsWith("-") || value.startsWith("@"))
        ? List.of(flag + "=" + value)
        : List.of(flag, value);
  }

  private static void removeColumn(List<String> words, String prefix) {
    words.removeIf(word -> word.startsWith("--column=" + prefix));
    for (int i = 1; i < words.size(); i++) {
      if (words.get(i - 1).equals("--column") && words.get(i).startsWith(prefix)) {
        words.subList(i - 1, i + 1).clear();
        return;
      }
    }
  }
}
