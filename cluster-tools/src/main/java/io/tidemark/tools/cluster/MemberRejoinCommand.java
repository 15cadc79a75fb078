package io.tidemark.tools.cluster;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.cluster.MemberSteps.Ended;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Rejoins a node that lost its disk. */
@Command(
    name = "rejoin",
    description = {
      "Rejoin a node whose disk is lost or can't be trusted. The old member is removed,"
          + " and the node joins under the same name with an empty data directory.",
      "The node must be stopped, or already started with --join. If the command is interrupted"
          + " after the removal, continue with the 'tidemark member add' that it prints."
    },
    footer = {"", "Example:", "  tidemark member rejoin n2 --yes"})
final class MemberRejoinCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private MemberOptions options;
  @Mixin private ConfirmationPrompt consent;

  @Parameters(paramLabel = "NAME", description = "The node.")
  private String name = "";

  @Override
  public Integer call() {
    MemberSteps steps = new MemberSteps(spec, client, options.duration(), System::nanoTime);
    ClusterRoster roster = steps.roster();
    if (roster == null) {
      return ExitCode.UNREACHABLE.code();
    }
    Optional<ClusterRoster.Entry> member = roster.member(name);
    if (member.isEmpty()) {
      return CommandOutput.fail(
          spec,
          Failure.of(
              ExitCode.FAILED,
              "%s is not a member of this cluster, which has %s; to add it: tidemark member add %s HOST:PORT"
                  .formatted(name, roster.names(), name)));
    }
    if (member.get().isUp()) {
      return CommandOutput.fail(
          spec,
          Failure.of(
              ExitCode.CONFLICT,
              "%s runs and has its data; stop it first to rejoin it with an empty data directory"
                  .formatted(name)));
    }
    if (!consent.confirm(
        "The old data directory of %s will become unusable.".formatted(name), name)) {
      return ExitCode.FAILED.code();
    }
    return switch (steps.remove(name, roster.configurationIndex())) {
      case Ended.Failed(int exitCode) -> exitCode;
      case Ended.Done(long index) ->
          comeBack(steps, roster, member.get().raftAddress(), member.get().isVoter(), index);
    };
  }

  private int comeBack(
      MemberSteps steps, ClusterRoster roster, String address, boolean votes, long index) {
    CommandOutput.print(
        spec,
        "%s is removed. If this command ends early, go on with: tidemark member add %s %s%n"
            .formatted(name, name, address));
    CommandOutput.print(spec, StartInstructions.of(roster, name, address));
    return MemberAddCommand.added(spec, name, !votes, steps.add(name, address, !votes, index));
  }
}
