package io.tidemark.server;

import io.tidemark.node.config.RecordPlaces;
import io.tidemark.server.command.CommandSetup;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The main class of a node. It needs nothing of the CLI, whose {@code tidemark} command hands
 * {@code server} and {@code issuer} to it.
 */
public final class TidemarkServer {
  /** The commands that run a node. */
  public static final List<String> COMMANDS = List.of("server", "issuer");

  private TidemarkServer() {}

  /** Runs a node until it is stopped, and exits with its code. */
  public static void main(String[] args) {
    CommandSetup.prepareProcess();
    HangupSignal.install(); // Early, because a container has no launcher that ignores the signal.
    StandardOutput.limitWaits();
    System.exit(
        commandLine(ServingMember::start, RecordPlaces.processEnvironment(), args)
            .setErr(new PrintWriter(new TimedWriter(System.err), true))
            .execute(args));
  }

  /** Returns a command line with only the command that the first argument names, or with both. */
  public static CommandLine commandLine(
      Member.Start start, Map<String, String> environment, String[] arguments) {
    boolean named = arguments.length > 0 && COMMANDS.contains(arguments[0]);
    CommandLine top = new CommandLine(CommandSpec.create().name("tidemark"));
    for (String name : named ? List.of(arguments[0]) : COMMANDS) {
      top.addSubcommand(subcommand(name, start, environment));
    }
    return CommandSetup.configure(top);
  }

  /** Creates one of {@link #COMMANDS}. */
  public static Callable<Integer> subcommand(
      String name, Member.Start start, Map<String, String> environment) {
    return switch (name) {
      case "server" -> new ServerCommand(start, environment);
      case "issuer" -> new IssuerCommand(environment);
      default -> throw new IllegalArgumentException(name);
    };
  }
}
