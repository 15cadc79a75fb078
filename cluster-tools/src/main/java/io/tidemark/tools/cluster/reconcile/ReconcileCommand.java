package io.tidemark.tools.cluster.reconcile;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Makes the voters equal to a list. */
@Command(
    name = "reconcile",
    description = {
      "Make the voters equal to a list: add listed nodes that are waiting, rejoin those that lost"
          + " their data, and remove other voters.",
      "Makes one change at a time, keeps the majority, and never removes a listed node because it"
          + " is down. Safe to interrupt and rerun."
    },
    footer = {
      "",
      "Example:",
      "  tidemark cluster reconcile --voters n1=10.0.0.1:7400,n2=10.0.0.2:7400,n3=10.0.0.3:7400"
    })
public final class ReconcileCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = "--voters",
      required = true,
      paramLabel = "NAME=HOST:PORT,...",
      description = "The voters that the cluster should have, with their Raft addresses.")
  private String voters = "";

  @Option(names = "--no-remove", description = "Keep voters that are not listed.")
  private boolean noRemove;

  @Option(names = "--watch", description = "Keep running, and print only what changes.")
  private boolean watch;

  @Option(names = "--dry-run", description = "Print the changes without making them.")
  private boolean dryRun;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "10m",
      description =
          "When to give up, such as 30s or 10m (default: ${DEFAULT-VALUE}). Ignored with --watch.")
  private String timeout = "10m";

  /** One line of JSON output. */
  record Line(String event, @Nullable String action, @Nullable String node, String detail) {}

  @Override
  public Integer call() throws InterruptedException {
    WantedVoters target = target();
    Duration limit = ClientOptions.parseWait(spec, "--timeout", timeout);
    if (watch && dryRun) {
      throw new ParameterException(spec.commandLine(), "give only one of --watch and --dry-run");
    }
    Reconciler reconciler = new Reconciler(client::endpoints, System::nanoTime);
    if (dryRun) {
      return reconciler.withRoster(
          roster -> print(Plan.forecast(target, roster), target), this::fail);
    }
    if (watch) {
      reconciler.watch(() -> target, progress -> print(progress, target));
      return ExitCode.OK.code();
    }
    return reconciler.run(target, limit, progress -> print(progress, target))
            instanceof StepResult.Waiting waiting
        ? fail(waiting)
        : ExitCode.OK.code();
  }

  private int fail(StepResult.Waiting waiting) {
    return CommandOutput.fail(spec, Failure.of(waiting.exitCode(), "gave up: " + waiting.reason()));
  }

  private int print(Plan forecast, WantedVoters target) {
    if (forecast.isReached()) {
      print(new StepResult.Reached(), target);
    }
    forecast.candidates().forEach(change -> print("planned", change, change.text()));
    forecast.obstacles().forEach(obstacle -> print("waiting", null, obstacle));
    return ExitCode.OK.code();
  }

  private void print(StepResult progress, WantedVoters target) {
    switch (progress) {
      case StepResult.Reached() ->
          print(
              "reconciled",
              null,
              "the voters %s %s"
                  .formatted(
                      noRemove ? "include" : "are", String.join(", ", target.voters().keySet())));
      case StepResult.Changed(Change change) -> print("done", change, change.text());
      case StepResult.Waiting(_, String reason) -> print("waiting", null, reason);
    }
  }

  private void print(String event, @Nullable Change change, String detail) {
    Line line =
        change == null
            ? new Line(event, null, null, detail)
            : new Line(
                event, change.action().name().toLowerCase(Locale.ROOT), change.node(), detail);
    CommandOutput.print(
        spec,
        client.output() == ClientOptions.Output.JSON ? ApiCall.json(line) : event + ": " + detail);
  }

  private WantedVoters target() {
    try {
      return WantedVoters.parse(voters, !noRemove);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--voters: " + e.getMessage(), e);
    }
  }
}
