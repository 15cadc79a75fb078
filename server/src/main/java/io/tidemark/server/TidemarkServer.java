package io.tidemark.server;

import io.tidemark.server.command.CommandSetup;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The command line of a node. It needs nothing of the CLI, whose {@code tidemark} command hands
 * {@code server} and {@code issuer} to it.
 */
public final class TidemarkServer {
  /** The commands that run a node. */
  public static final List<String> COMMANDS = List.of("server", "issuer");

  private TidemarkServer() {}

  /** Returns a command line with only the command that the first argument names. */
  public static CommandLine commandLine(
      Member.Start start, Map<String, String> environment, String[] arguments) {
    CommandLine top = new CommandLine(CommandSpec.create().name("tidemark"));
    top.addSubcommand(subcommand(arguments[0], start, environment));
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
