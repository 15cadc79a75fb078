package io.tidemark.tools.definitions;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes a cluster match a file. */
@Command(
    name = "apply",
    description = "Show how the cluster differs from a file, and make it match.",
    footer = {
      "",
      "An omitted field takes its default, except closed_through. Objects that the",
      "file doesn't name stay. Nothing changes if any step would be refused. A step",
      "that can't be undone, or that removes a safeguard, needs a confirmation.",
      "With --tenant, only that tenant is compared.",
      "",
      "Examples:",
      "  tidemark definitions apply ids.yaml --dry-run --exit-code",
      "  tidemark definitions apply ids.yaml --yes"
    })
final class DefinitionsApplyCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private ConfirmationPrompt prompt;

  @Parameters(paramLabel = "FILE", description = "YAML or JSON; - is standard input.")
  private Path path = Path.of("-");

  @Option(names = "--dry-run", description = "Show the plan, and change nothing.")
  private boolean dryRun;

  @Option(
      names = "--exit-code",
      description = "With --dry-run, exit with code 8 if the plan has a change.")
  private boolean exitCode;

  @Override
  public Integer call() throws IOException {
    if (exitCode && !dryRun) {
      throw new ParameterException(spec.commandLine(), "--exit-code needs --dry-run");
    }
    try {
      return run().code();
    } catch (DefinitionsException e) {
      return CommandOutput.fail(spec, e.failure());
    }
  }

  private ExitCode run() throws IOException, DefinitionsException {
    DefinitionsFile file =
        path.toString().equals("-")
            ? DefinitionsFile.read("standard input", System.in)
            : DefinitionsFile.read(path);
    DefinitionsApi api = new DefinitionsApi(new ApiClient(client.endpoints()));
    client.tenant().ifPresent(tenant -> report("Only tenant %s is compared.".formatted(tenant)));
    Plan plan = new Planner(api, file, this::report).plan(client.tenant());
    CommandOutput.print(
        spec,
        client.output() == ClientOptions.Output.JSON
            ? PlanOutput.json(plan)
            : PlanOutput.text(plan));
    if (plan.steps().isEmpty()) {
      return ExitCode.OK;
    }
    if (dryRun) {
      return exitCode ? ExitCode.DIFFERENT : ExitCode.OK;
    }
    Applier applier = new Applier(api, plan, this::report);
    applier.requirePermitted();
    if (plan.marked() > 0
        && !prompt.confirm("The steps marked with ! are final or remove a safeguard.", "apply")) {
      return ExitCode.FAILED;
    }
    applier.apply();
    int count = plan.steps().size();
    report("Applied %d %s.".formatted(count, count == 1 ? "change" : "changes"));
    return ExitCode.OK;
  }

  private void report(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(line);
    err.flush();
  }
}
