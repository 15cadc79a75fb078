package io.tidemark.server.command;

import io.tidemark.node.config.PathText;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Sets up the process and the command line, in the same way for a server and for the CLI. */
public final class CommandSetup {

  private CommandSetup() {}

  /** Must be the first thing that a main method does. */
  public static void prepareProcess() {
    // Numbers in messages look the same on every machine.
    Locale.setDefault(Locale.ROOT);
    System.setErr(RedactingStream.around(System.err));
    DnsCache.shorten();
  }

  /** Adds help and error handling to a command and to the subcommands that it has so far. */
  public static CommandLine configure(CommandLine top) {
    top.setCaseInsensitiveEnumValuesAllowed(true)
        .registerConverter(Path.class, CommandSetup::path)
        .setParameterExceptionHandler((error, _) -> UsageErrors.report(error))
        .setExecutionExceptionHandler(CommandSetup::failed);
    top.setExecutionStrategy(CommandSetup::execute);
    addHelp(top);
    return top;
  }

  private static Path path(String text) {
    try {
      return PathText.parse(text);
    } catch (IllegalArgumentException e) {
      throw new CommandLine.TypeConversionException(e.getMessage());
    }
  }

  /** Adds the help option to every command except {@code help}, which has its own. */
  private static void addHelp(CommandLine command) {
    if (!(command.getCommandSpec().userObject() instanceof HelpCommand)) {
      command
          .getCommandSpec()
          .addOption(
              OptionSpec.builder("-h", "--help")
                  .usageHelp(true)
                  .description("Show this help and exit.")
                  .build());
    }
    command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, new HelpFooter());
    command.getSubcommands().values().forEach(CommandSetup::addHelp);
  }

  /** Runs the command, unless an argument was damaged by decoding, or has vanished. */
  private static int execute(CommandLine.ParseResult arguments) {
    Charset charset =
        Charset.forName(System.getProperty("native.encoding"), StandardCharsets.UTF_8);
    Optional<String> refusal =
        ArgumentText.firstDamaged(arguments.expandedArgs(), ArgumentText.RECEIVED, charset)
            .map(damaged ->
                "the argument '%s' is not valid %s; convert it to UTF-8, and set LC_ALL=C.UTF-8"
                    .formatted(damaged, charset))
            .or(() ->
                ArgumentText.firstEmptyFile(arguments.originalArgs())
                    .map(
                        "the file of arguments '%s' is empty; fill it, or leave it out"
                            ::formatted));
    if (refusal.isEmpty()) {
      return new CommandLine.RunLast().execute(arguments);
    }
    PrintWriter err = arguments.commandSpec().commandLine().getErr();
    err.println(refusal.get());
    err.flush();
    return CommandLine.ExitCode.USAGE;
  }

  /** Reports an unexpected exception, with the stack trace that a bug report needs. */
  private static int failed(
      Exception thrown, CommandLine commandLine, CommandLine.ParseResult arguments) {
    PrintWriter err = commandLine.getErr();
    err.println(commandLine.getCommandSpec().qualifiedName() + " failed: " + thrown);
    thrown.printStackTrace(err);
    err.flush();
    return commandLine.getCommandSpec().exitCodeOnExecutionException();
  }
}
