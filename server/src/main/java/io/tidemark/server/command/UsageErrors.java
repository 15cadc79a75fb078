package io.tidemark.server.command;

import io.tidemark.node.config.Spelling;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports a usage error in a few lines: the mistake, the command's form, and where its help is. */
public final class UsageErrors {
  /** A longer list is left to the help, which groups it. */
  private static final int LISTED_COMMANDS_MAX = 20;

  private UsageErrors() {}

  /** Reports an error, with the option that a misspelt one resembles. Returns the exit code. */
  public static int report(ParameterException error) {
    CommandSpec command = error.getCommandLine().getCommandSpec();
    List<String> lines = new ArrayList<>(List.of(String.valueOf(error.getMessage())));
    unknownOption(error)
        .flatMap(typed -> Spelling.closest(typed, longOptions(command)))
        .ifPresent(meant -> lines.add("Did you mean %s?".formatted(meant)));
    return report(command, lines);
  }

  /** Prints an explanation, followed by the command's form. Returns the exit code. */
  public static int report(CommandSpec command, List<String> explanation) {
    PrintWriter err = command.commandLine().getErr();
    explanation.forEach(err::println);
    err.println("Usage: " + form(command));
    List<String> subcommands = visibleSubcommands(command);
    if (!subcommands.isEmpty() && subcommands.size() <= LISTED_COMMANDS_MAX) {
      err.println("Commands: " + String.join(", ", subcommands));
    }
    err.println("Run '%s --help' for details.".formatted(command.qualifiedName()));
    err.flush();
    return command.exitCodeOnInvalidInput();
  }

  /** Returns the first argument that the parser could not place. */
  public static Optional<String> firstUnmatched(ParameterException error) {
    return error instanceof UnmatchedArgumentException unmatched
        ? unmatched.getUnmatched().stream().findFirst()
        : Optional.empty();
  }

  /** Returns the name of the unknown option that caused an error, without its value. */
  public static Optional<String> unknownOption(ParameterException error) {
    return firstUnmatched(error)
        .filter(argument -> argument.startsWith("-"))
        .map(argument -> argument.split("=", 2)[0]);
  }

  /** Returns the names of the subcommands that the help lists. */
  public static List<String> visibleSubcommands(CommandSpec command) {
    return command.subcommands().values().stream()
        .map(subcommand -> subcommand.getCommandSpec())
        .filter(subcommand -> !subcommand.usageMessage().hidden())
        .map(CommandSpec::name)
        .toList();
  }

  private static List<String> longOptions(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !option.hidden())
        .map(OptionSpec::longestName)
        .toList();
  }

  /** Returns a synopsis that names only the arguments and the required options. */
  private static String form(CommandSpec command) {
    List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
    command.positionalParameters().forEach(argument -> words.add(form(argument)));
    if (words.size() == 1 && !command.subcommands().isEmpty()) {
      boolean runsAlone = command.options().stream().anyMatch(option -> option.arity().max() > 0);
      words.add(runsAlone ? "[COMMAND]" : "COMMAND");
    }
    command.options().stream()
        .filter(UsageErrors::isAlwaysRequired)
        .forEach(option -> words.add(form(option)));
    words.add("[OPTIONS]");
    return String.join(" ", words);
  }

  private static String form(PositionalParamSpec argument) {
    String label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
    return isAlwaysRequired(argument) ? label : "[" + label + "]";
  }

  private static String form(OptionSpec option) {
    return option.longestName() + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
  }

  /** Within a group, {@code required} applies only once the group, or that choice, is used. */
  private static boolean isAlwaysRequired(ArgSpec argument) {
    return argument.required()
        && Stream.iterate(argument.group(), group -> group != null, ArgGroupSpec::parentGroup)
            .noneMatch(group -> group.exclusive() || group.multiplicity().min() == 0);
  }
}
