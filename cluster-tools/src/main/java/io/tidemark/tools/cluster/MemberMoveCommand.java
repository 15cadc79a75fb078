package io.tidemark.tools.cluster;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.cluster.MemberSteps.Ended;
import io.tidemark.tools.output.CommandOutput;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Gives one member a new Raft address, by removing it and adding it again. */
@Command(
    name = "move",
    description = {
      "Give one node a new Raft address. Stop it first, and start it at the new address with its"
          + " data directory and --move node. It is removed, catches up, and is added again.",
      "Can be repeated, and continues where it stopped. To move all nodes at once, see"
          + " 'tidemark server --move cluster'."
    },
    footer = {"", "Example:", "  tidemark member move n3 10.0.1.3:7400"})
final class MemberMoveCommand implements Callable<Integer> {

  /** With fewer voters, the remaining ones lack the majority needed to remove the stopped one. */
  private static final int VOTERS_MIN = 3;

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private MemberOptions options;

  @Parameters(index = "0", paramLabel = "NAME", description = "The node.")
  private String name = "";

  @Parameters(
      index = "1",
      paramLabel = "HOST:PORT",
      description = "The node's new Raft address (its entry in --peers).")
  private String address = "";

  @Option(
      names = "--listener",
      description = "Add it as a listener when continuing the interrupted move of a listener.")
  private boolean listener;

  @Override
  public Integer call() {
    NewMemberArguments.require(spec, name, address);
    MemberSteps steps = new MemberSteps(spec, client, options.duration(), System::nanoTime);
    ClusterRoster roster = steps.roster();
    if (roster == null) {
      return ExitCode.UNREACHABLE.code();
    }
    ClusterRoster.Entry member = roster.member(name).orElse(null);
    if (member == null) {
      return add(steps, roster, listener, roster.configurationIndex());
    }
    if (member.raftAddress().equals(address)) {
      CommandOutput.print(spec, "%s is at %s".formatted(name, address));
      return ExitCode.OK.code();
    }
    if (member.isVoter()
        && roster.members().stream().filter(ClusterRoster.Entry::isVoter).count() < VOTERS_MIN) {
      return refuse(
          "moving one voter needs at least three; add a voter first, or move all nodes with"
              + " 'tidemark server --move cluster'");
    }
    if (member.isUp()) {
      return refuse("%s still runs at %s; stop it first".formatted(name, member.raftAddress()));
    }
    if (steps.checkMove(name, address, !member.isVoter()) instanceof Ended.Failed(int exitCode)) {
      return exitCode;
    }
    return switch (steps.remove(name, roster.configurationIndex())) {
      case Ended.Failed(int exitCode) -> exitCode;
      case Ended.Done(long index) -> add(steps, roster, !member.isVoter(), index);
    };
  }

  private int add(MemberSteps steps, ClusterRoster roster, boolean listens, long index) {
    CommandOutput.print(
        spec,
        """
        %1$s is not a member until it has caught up. If it is not running yet, start it with its data directory and:

          --move node --peers %2$s

        If this command ends early, continue with: tidemark member move %1$s %3$s%4$s
        """
            .formatted(
                name,
                StartInstructions.peers(roster, name, address),
                address,
                listens ? " --listener" : ""));
    return MemberAddCommand.added(spec, name, listens, steps.add(name, address, listens, index));
  }

  private int refuse(String reason) {
    return CommandOutput.fail(spec, Failure.of(ExitCode.CONFLICT, reason));
  }
}
