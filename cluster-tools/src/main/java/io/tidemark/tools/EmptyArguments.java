package io.tidemark.tools;

import io.tidemark.server.TidemarkServer;
import io.tidemark.tools.client.MayBeEmpty;
import java.io.PrintWriter;
import java.lang.reflect.Field;
import java.util.Arrays;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Refuses an empty or blank option, argument or list item before the command runs, unless it is
 * marked {@link MayBeEmpty}.
 *
 * <p>A shell passes an unset variable as an empty value. If that counted as absent, {@code --tenant
 * "$CUSTOMER"} would act on the operator's tenant. Defaults are not checked, so an empty
 * environment variable still counts as unset.
 */
final class EmptyArguments implements IExecutionStrategy, IParameterExceptionHandler {
  private final IExecutionStrategy execution;
  private final IParameterExceptionHandler otherErrors;

  private EmptyArguments(IExecutionStrategy execution, IParameterExceptionHandler otherErrors) {
    this.execution = execution;
    this.otherErrors = otherErrors;
  }

  /** Adds the check to a command and to the subcommands that it has so far. */
  static CommandLine refuseIn(CommandLine top) {
    EmptyArguments check =
        new EmptyArguments(top.getExecutionStrategy(), top.getParameterExceptionHandler());
    return top.setExecutionStrategy(check).setParameterExceptionHandler(check);
  }

  @Override
  public int execute(ParseResult arguments) {
    if (!asksForHelp(arguments)) {
      for (ParseResult level = arguments; level != null; level = level.subcommand()) {
        check(level);
      }
    }
    return execution.execute(arguments);
  }

  /** Also sees an empty value that the parser could not convert, such as a number. */
  @Override
  public int handleParseException(ParameterException error, String[] arguments) throws Exception {
    CommandSpec command = error.getCommandLine().getCommandSpec();
    ArgSpec argument = error.getArgSpec();
    String value = error.getValue();
    if (argument == null || value == null || !isRefused(command, argument, value)) {
      return otherErrors.handleParseException(error, arguments);
    }
    PrintWriter err = error.getCommandLine().getErr();
    err.println(command.qualifiedName() + ": " + message(argument, value));
    err.flush();
    return command.exitCodeOnInvalidInput();
  }

  private static boolean asksForHelp(ParseResult level) {
    return level.isUsageHelpRequested()
        || level.isVersionHelpRequested()
        || (level.hasSubcommand() && asksForHelp(level.subcommand()));
  }

  private static void check(ParseResult level) {
    CommandSpec command = level.commandSpec();
    for (ArgSpec argument : level.matchedArgs()) {
      for (String value : argument.originalStringValues()) {
        if (isRefused(command, argument, value)) {
          throw new ParameterException(
              command.commandLine(), message(argument, value), argument, value);
        }
      }
    }
  }

  private static boolean isRefused(CommandSpec command, ArgSpec argument, String value) {
    return hasEmptyItem(argument, value) && !mayBeEmpty(argument) && !takesNodeSettings(command);
  }

  /**
   * A list may end with a comma. A lone comma would be a list of nothing, which often means all.
   */
  private static boolean hasEmptyItem(ArgSpec argument, String value) {
    if (argument.splitRegex().isEmpty()) {
      return value.isBlank();
    }
    String[] items = value.replaceFirst(",+$", "").split(argument.splitRegex(), -1);
    return Arrays.stream(items).anyMatch(String::isBlank);
  }

  /** A node validates its own settings, and {@code config} must agree with it. */
  private static boolean takesNodeSettings(CommandSpec command) {
    CommandSpec parent = command.parent();
    if (parent == null) {
      return false;
    }
    return parent.parent() == null
        ? TidemarkServer.COMMANDS.contains(command.name()) || command.name().equals("config")
        : takesNodeSettings(parent);
  }

  private static boolean mayBeEmpty(ArgSpec argument) {
    return argument.userObject() instanceof Field field
        && field.isAnnotationPresent(MayBeEmpty.class);
  }

  /** Doesn't quote the value, because a list of endpoints may hold a password. */
  private static String message(ArgSpec argument, String value) {
    String name =
        argument instanceof OptionSpec option
            ? option.longestName()
            : "the argument " + argument.paramLabel();
    if (!value.isBlank()) {
      return name
          + " has an empty item, perhaps from an unset variable; fill it in, or remove its comma";
    }
    boolean required = argument.isOption() ? argument.required() : argument.arity().min() > 0;
    return name
        + " is empty, perhaps from an unset variable; give it a value"
        + (required ? "" : ", or leave it out if you mean the default");
  }
}
