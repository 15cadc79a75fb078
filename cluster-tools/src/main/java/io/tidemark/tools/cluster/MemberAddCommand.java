package io.tidemark.tools.cluster;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.cluster.MemberSteps.Ended;
import io.tidemark.tools.output.CommandOutput;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Adds a node. */
@Command(
    name = "add",
    description = {
      "Add a node. Prints how to start it, waits until it has caught up,"
          + " then makes it a voter. Several nodes are added one at a time.",
      "Safe to rerun: it resumes where it stopped."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark member add n4 10.0.0.4:7400",
      "  tidemark member add n4 10.0.0.4:7400 n5 10.0.0.5:7400",
      "  tidemark member add n4 10.0.0.4:7400 --listener"
    })
final class MemberAddCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private MemberOptions options;

  @Parameters(
      arity = "2..*",
      paramLabel = "NAME HOST:PORT",
      hideParamSyntax = true,
      description =
          "The new node's name and Raft address (its entry in --peers). Repeat for more nodes.")
  private List<String> nodes = List.of();

  @Option(
      names = "--listener",
      description = "Keep the node a listener: it issues IDs but doesn't vote.")
  private boolean listener;

  @Override
  public Integer call() {
    if (nodes.size() % 2 != 0) {
      throw new ParameterException(
          spec.commandLine(), "'%s' has no HOST:PORT after it".formatted(nodes.getLast()));
    }
    // Validate all nodes before printing start instructions for the first.
    for (int i = 0; i < nodes.size(); i += 2) {
      NewMemberArguments.require(spec, nodes.get(i), nodes.get(i + 1));
    }
    MemberSteps steps = new MemberSteps(spec, client, options.duration(), System::nanoTime);
    int exitCode = ExitCode.OK.code();
    for (int i = 0; i < nodes.size() && exitCode == ExitCode.OK.code(); i += 2) {
      exitCode = add(steps, nodes.get(i), nodes.get(i + 1));
    }
    if (exitCode == ExitCode.OK.code()) {
      steps.warnOfLoneFounders();
    }
    return exitCode;
  }

  private int add(MemberSteps steps, String name, String address) {
    ClusterRoster roster = steps.roster();
    if (roster == null) {
      return ExitCode.UNREACHABLE.code();
    }
    if (roster.member(name).isEmpty()) {
      CommandOutput.print(spec, StartInstructions.of(roster, name, address));
    }
    return added(
        spec, name, listener, steps.add(name, address, listener, roster.configurationIndex()));
  }

  /** Prints the result and returns the exit code. */
  static int added(CommandSpec spec, String name, boolean listener, Ended ended) {
    return switch (ended) {
      case Ended.Failed(int exitCode) -> exitCode;
      case Ended.Done ignored -> {
        CommandOutput.print(
            spec, "%s has caught up and is a %s".formatted(name, MemberSteps.role(listener)));
        yield ExitCode.OK.code();
      }
    };
  }
}
