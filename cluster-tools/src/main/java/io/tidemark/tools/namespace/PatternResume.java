package io.tidemark.tools.namespace;

import io.tidemark.http.api.namespace.ResumeMatchingRequest;
import io.tidemark.http.api.namespace.ResumedMatching;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import io.tidemark.tools.output.Fields;
import io.tidemark.tools.output.Pages;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** Runs {@code tidemark namespace resume} for a pattern: a dry run, a confirmation, the change. */
record PatternResume(
    CommandSpec spec,
    ClientOptions client,
    ConfirmationPrompt consent,
    String pattern,
    boolean skipBound) {

  private static final String PATH = "/v1/cluster/resume";

  /** Describes the end of the hold on refs. */
  static String consequence(String namespaces) {
    return "In %s, a retry of a ref, Idempotency-Key or transaction that the restore lost will get a second ID."
        .formatted(namespaces);
  }

  int run(boolean dryRun) {
    ApiResult result = call(true);
    if (!(result instanceof ApiResult.Response checked) || !checked.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    ResumedMatching forecast = checked.as(ResumedMatching.class);
    show(forecast);
    if (dryRun) {
      return Fields.print(spec, client, checked);
    }
    return consent.confirm(consequence(forecast.matching()), pattern)
        ? Fields.print(spec, client, call(false))
        : ExitCode.FAILED.code();
  }

  private ApiResult call(boolean dryRun) {
    return client.call(
        ApiCall.idempotent("POST", PATH, new ResumeMatchingRequest(pattern, skipBound, dryRun)));
  }

  /** Prints to standard error, so that standard output has only the result. */
  private void show(ResumedMatching forecast) {
    if (forecast.gapless().isEmpty()) {
      return;
    }
    PrintWriter err = spec.commandLine().getErr();
    if (skipBound) {
      err.println("These gapless sequences get a permanent gap in each line:");
      err.print(
          Columns.aligned(
              List.of("NAME", "SKIPPED", "NEXT ID"),
              forecast.gapless().stream()
                  .map(each -> Pages.cells(each.name(), each.skipped(), each.nextId()))
                  .toList()));
    } else {
      err.println("These gapless sequences stay on hold until you resume each by its name:");
      forecast.gapless().forEach(each -> err.println("  " + each.name()));
    }
    if (forecast.gaplessCount() > forecast.gapless().size()) {
      err.println(
          "There are %d more.".formatted(forecast.gaplessCount() - forecast.gapless().size()));
    }
    err.flush();
  }
}
