package io.tidemark.tools.cluster;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.cluster.MemberSteps.Ended;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Replaces a voter with a new node. */
@Command(
    name = "replace",
    description = {
      "Replace a voter with another node. Start the new node as for 'member add',"
          + " unless it is already a listener. Once it has caught up, it becomes a voter, and"
          + " then the old one is removed.",
      "Safe to rerun: it resumes where it stopped."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark member replace n1 n4 10.0.0.4:7400 --yes",
      "  tidemark member replace n1 n4 --yes"
    })
final class MemberReplaceCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private MemberOptions options;
  @Mixin private ConfirmationPrompt consent;

  @Parameters(index = "0", paramLabel = "OLD", description = "The voter to remove.")
  private String old = "";

  @Parameters(index = "1", paramLabel = "NEW", description = "The node that replaces it.")
  private String by = "";

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "HOST:PORT",
      description = "The new node's Raft address. Omit it if the node is already a listener.")
  private @Nullable String address;

  @Override
  public Integer call() {
    if (address != null) {
      NewMemberArguments.require(spec, by, address);
    }
    MemberSteps steps = new MemberSteps(spec, client, options.duration(), System::nanoTime);
    ClusterRoster roster = steps.roster();
    if (roster == null) {
      return ExitCode.UNREACHABLE.code();
    }
    Optional<ClusterRoster.Entry> member = roster.member(by);
    // With the address, the leader finishes a replacement whose new node is a voter already.
    String where =
        address != null ? address : member.map(ClusterRoster.Entry::raftAddress).orElse(null);
    if (where == null) {
      throw new ParameterException(
          spec.commandLine(),
          "%s is not a member yet; say where it is: tidemark member replace %s %s HOST:PORT"
              .formatted(by, old, by));
    }
    boolean onlyRemoves =
        member.filter(entry -> entry.role().equals("voter")).isPresent()
            && roster.member(old).isPresent();
    if (onlyRemoves) {
      CommandOutput.print(
          spec, "%s is a voter already, so this only removes %s".formatted(by, old));
    }
    if (!consent.confirm(
        "%s will stop, and can't come back with its data directory.".formatted(old), old)) {
      return ExitCode.FAILED.code();
    }
    if (member.isEmpty() && roster.member(old).isPresent()) {
      CommandOutput.print(spec, StartInstructions.of(roster, by, where));
    }
    return switch (steps.replace(old, by, where, roster.configurationIndex())) {
      case Ended.Failed(int exitCode) -> exitCode;
      case Ended.Done ignored -> {
        CommandOutput.print(spec, "%s is a voter, and %s is removed".formatted(by, old));
        yield ExitCode.OK.code();
      }
    };
  }
}
