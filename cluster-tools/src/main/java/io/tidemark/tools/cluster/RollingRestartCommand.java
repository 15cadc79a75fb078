package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.cluster.ClusterRoster.Entry;
import io.tidemark.tools.cluster.MemberSteps.Ended;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Restarts all nodes, one at a time. */
@Command(
    name = "rolling-restart",
    description = {
      "Restart all nodes one at a time, the leader last. Each node is drained and"
          + " restarted with your command, and must be serving and caught up before the next"
          + " one starts. Stops at the first node that doesn't come back, or comes back unable to"
          + " write the archive. Voters that already can't write it are restarted first.",
      "The command runs in sh with TIDEMARK_NODE, TIDEMARK_NODE_RAFT and"
          + " TIDEMARK_NODE_HTTP set. It must exit once the restart has begun."
    },
    footer = {
      "",
      "Example:",
      "  tidemark cluster rolling-restart --yes \\",
      "    --command 'ssh \"$${TIDEMARK_NODE_RAFT%%:*}\" systemctl restart tidemark'"
    })
final class RollingRestartCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private MemberOptions options;
  @Mixin private ConfirmationPrompt consent;

  @Option(
      names = "--command",
      required = true,
      paramLabel = "COMMAND",
      description = "The shell command that restarts the node named by TIDEMARK_NODE.")
  private String command = "";

  @Override
  public Integer call() throws InterruptedException {
    Optional<ClusterRoster> found = roster();
    if (found.isEmpty()) {
      return ExitCode.UNREACHABLE.code();
    }
    List<String> order = new RestartRules(found.get()).order();
    found.get().members().forEach(this::warnOfArchive);
    if (!consent.confirm("Will restart %s, in this order.".formatted(order), "yes")) {
      return ExitCode.FAILED.code();
    }
    for (String name : order) {
      int exitCode = restart(name);
      if (exitCode != ExitCode.OK.code()) {
        return exitCode;
      }
    }
    CommandOutput.print(spec, "all %d nodes are restarted".formatted(order.size()));
    return ExitCode.OK.code();
  }

  /** Restarts one node and returns the exit code. */
  private int restart(String name) throws InterruptedException {
    MemberSteps steps = new MemberSteps(spec, client, options.duration(), System::nanoTime);
    Optional<ClusterRoster> healthy = await(steps, name, RestartRules::beforeRestart);
    if (healthy.isEmpty()) {
      return failed(
          ExitCode.UNHEALTHY,
          "%s, so %s was not restarted; look with: tidemark cluster status"
              .formatted(steps.waitingFor(), name));
    }
    Entry before = healthy.get().member(name).orElseThrow();
    if (new RestartRules(healthy.get()).drains(before)) {
      say("%s: draining".formatted(name));
      if (steps.drain(name) instanceof Ended.Failed(int exitCode)) {
        return exitCode;
      }
    }
    say("%s: restarting".formatted(name));
    Optional<String> broken = run(before);
    if (broken.isPresent()) {
      return failed(ExitCode.FAILED, "%s: %s".formatted(name, broken.get()));
    }
    Optional<Entry> after =
        await(steps, name, (rules, node) -> rules.afterRestart(before, node))
            .flatMap(roster -> roster.member(name));
    if (after.isEmpty()) {
      return failed(ExitCode.UNHEALTHY, whyIncomplete(before, steps.waitingFor()));
    }
    warnOfArchive(after.get());
    CommandOutput.print(spec, "%s is restarted and serves".formatted(name));
    return ExitCode.OK.code();
  }

  private String whyIncomplete(Entry before, String waitingFor) {
    return roster()
        .flatMap(roster -> roster.member(before.name()))
        // In sync, a node that can't register has no new incarnation.
        .filter(node -> !node.isReady() || node.incarnation() > before.incarnation())
        .filter(Entry::lacksArchive)
        .map(node ->
            "%s is back, but can't write the archive: %s; the nodes after it were left alone. Correct its access and run this command again, or restart them yourself, each after: tidemark node drain NAME"
                .formatted(node.name(), node.archiveFault()))
        .orElse(
            "%s did not come back in time (%s); the nodes after it were left alone"
                .formatted(before.name(), waitingFor));
  }

  private void warnOfArchive(Entry member) {
    if (member.lacksArchive()) {
      say("warning: " + RestartRules.archiveProblem(member));
    }
  }

  private int failed(ExitCode exitCode, String line) {
    return CommandOutput.fail(spec, Failure.of(exitCode, line));
  }

  /** Waits until a rule finds no problem for the named member. Returns empty if time is up. */
  private Optional<ClusterRoster> await(
      MemberSteps steps, String name, BiFunction<RestartRules, Entry, List<String>> rule) {
    while (true) {
      Optional<ClusterRoster> roster = roster();
      String reasonToWait =
          roster
              .map(known ->
                  known
                      .member(name)
                      .map(node -> String.join(", ", rule.apply(new RestartRules(known), node)))
                      .orElse(name + " is not a member"))
              .orElse("no endpoint returns the cluster status");
      if (reasonToWait.isEmpty()) {
        return roster;
      }
      if (!steps.waited(reasonToWait)) {
        return Optional.empty();
      }
    }
  }

  /** Fetches the members without printing errors, which are expected while a node restarts. */
  private Optional<ClusterRoster> roster() {
    return client.call(ApiCall.get("/v1/cluster")) instanceof ApiResult.Response response
            && response.succeeded()
        ? Optional.of(ClusterRoster.of(response.as(Cluster.class)))
        : Optional.empty();
  }

  /** Runs the restart command and returns the reason if it failed. */
  private Optional<String> run(Entry member) throws InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).inheritIO();
    builder.environment().put("TIDEMARK_NODE", member.name());
    builder.environment().put("TIDEMARK_NODE_RAFT", member.raftAddress());
    builder.environment().put("TIDEMARK_NODE_HTTP", member.httpAddress());
    try {
      Process process = builder.start();
      if (!process.waitFor(options.duration().toMillis(), TimeUnit.MILLISECONDS)) {
        process.destroyForcibly();
        return Optional.of("the command did not end within the wait");
      }
      return process.exitValue() == 0
          ? Optional.empty()
          : Optional.of("the command ended with exit code " + process.exitValue());
    } catch (IOException e) {
      return Optional.of("the command could not be run: " + e.getMessage());
    }
  }

  private void say(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(line);
    err.flush();
  }
}
