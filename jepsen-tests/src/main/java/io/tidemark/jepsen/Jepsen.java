package io.tidemark.jepsen;

import io.tidemark.jepsen.mutant.MutantsCommand;
import io.tidemark.jepsen.run.AnalyzeCommand;
import io.tidemark.jepsen.run.FormationsCommand;
import io.tidemark.jepsen.run.RegressionsCommand;
import io.tidemark.jepsen.run.ReleaseCommand;
import io.tidemark.jepsen.run.ReportCommand;
import io.tidemark.jepsen.run.TestCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Injects faults into real clusters and checks the recorded histories. */
@Command(
    name = "tidemark-jepsen",
    mixinStandardHelpOptions = true,
    description = "Inject faults into a real cluster and check that no ID is issued twice.",
    subcommands = {
      TestCommand.class,
      RegressionsCommand.class,
      ReleaseCommand.class,
      FormationsCommand.class,
      MutantsCommand.class,
      AnalyzeCommand.class,
      ReportCommand.class
    })
public final class Jepsen {

  private Jepsen() {}

  /** Runs the command line. */
  public static void main(String[] arguments) {
    System.exit(
        new CommandLine(new Jepsen())
            .setExecutionExceptionHandler(Jepsen::failed)
            .execute(arguments));
  }

  /** Reports an invalid argument in one line. Only unexpected errors print a stack trace. */
  private static int failed(
      Exception thrown, CommandLine command, CommandLine.ParseResult arguments) throws Exception {
    if (thrown instanceof IllegalArgumentException) {
      command.getErr().println(thrown.getMessage());
      return command.getCommandSpec().exitCodeOnInvalidInput();
    }
    throw thrown;
  }
}
