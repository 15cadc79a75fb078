package io.tidemark.server.command;

import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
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
        .setParameterExceptionHandler((error, _) -> UsageErrors.report(error))
        .setExecutionExceptionHandler(CommandSetup::failed);
    top.setExecutionStrategy(CommandSetup::execute);
    addHelp(top);
    return top;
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

  /** Runs the command, unless an argument was damaged by decoding. */
  private static int execute(CommandLine.ParseResult arguments) {
    Charset charset =
        Charset.forName(System.getProperty("native.encoding"), StandardCharsets.UTF_8);
    String damaged =
        ArgumentText.firstDamaged(arguments.expandedArgs(), ArgumentText.RECEIVED, charset)
            .orElse(null);
    if (damaged == null) {
      return new CommandLine.RunLast().execute(arguments);
    }
    PrintWriter err = arguments.commandSpec().commandLine().getErr();
    err.println(
        "the argument '%s' is not valid %s; convert it to UTF-8, and set LC_ALL=C.UTF-8"
            .formatted(damaged, charset));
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
