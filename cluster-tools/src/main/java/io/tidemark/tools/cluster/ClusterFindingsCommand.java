package io.tidemark.tools.cluster;

import io.tidemark.findings.CheckResult.Level;
import io.tidemark.findings.Verdict;
import io.tidemark.http.api.cluster.Findings;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Pages;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints what is wrong with the cluster. */
@Command(
    name = "findings",
    description = {
      "Print what is wrong with the cluster and what to do about it. Needs no quorum.",
      "Exits with code 5 if a finding is critical."
    },
    footer = {"", "Example:", "  tidemark cluster findings"})
final class ClusterFindingsCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    ApiResult result = client.call(ApiCall.get("/v1/cluster/findings"));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    Findings findings = response.as(Findings.class);
    List<List<String>> rows = new ArrayList<>();
    for (Findings.Finding each : findings.findings()) {
      Instant end = each.endsAt();
      String text =
          each.message()
              + (end == null ? "" : "; expected end: " + end.truncatedTo(ChronoUnit.MINUTES))
              + (each.advice() == null ? "" : ". " + each.advice());
      rows.add(Pages.cells(each.severity(), each.check(), text));
    }
    CommandOutput.printRows(spec, client, response, List.of("SEVERITY", "CHECK", "FINDING"), rows);
    boolean critical = Verdict.of(findings).level() == Level.CRITICAL;
    return (critical ? ExitCode.UNHEALTHY : ExitCode.OK).code();
  }
}
