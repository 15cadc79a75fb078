package io.tidemark.tools.check;

import io.tidemark.findings.CheckResult;
import io.tidemark.findings.CheckResult.Level;
import io.tidemark.findings.CheckResult.Measure;
import io.tidemark.findings.CheckResult.Thresholds;
import io.tidemark.findings.Verdict;
import io.tidemark.http.api.cluster.Findings;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.MayBeEmpty;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Reports the worst severity of all findings. */
@Command(
    name = "findings",
    description = {
      "Run all checks of the cluster, and report the worst severity of their findings.",
      "Needs no quorum. For advice on each finding, run 'tidemark cluster findings'."
    },
    exitCodeOnInvalidInput = CheckResult.Level.UNKNOWN_CODE,
    exitCodeOnExecutionException = CheckResult.Level.UNKNOWN_CODE,
    footer = {
      "",
      "Examples:",
      "  tidemark check findings",
      "  tidemark check findings --ignore access"
    })
final class CheckFindingsCommand implements Callable<Integer> {
  private static final String CHECK = "findings";

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @MayBeEmpty
  @Option(
      names = "--ignore",
      paramLabel = "CHECK",
      split = ",",
      description = "Leave out the findings of these checks, such as access on a trusted network.")
  private List<String> ignored = new ArrayList<>();

  @Override
  public Integer call() {
    ApiResult result = client.call(ApiCall.get("/v1/cluster/findings"));
    return PluginOutput.print(
        spec, client, Checks.evaluate(CHECK, result, Findings.class, this::judge));
  }

  private CheckResult judge(Findings findings) {
    if (findings.findings() == null || findings.findings().isEmpty()) {
      return CheckResult.unknown(CHECK, "the response lists no findings");
    }
    Verdict verdict = Verdict.of(findings).only(each -> !ignored.contains(each.check()));
    int critical = verdict.critical().problems().size();
    return new CheckResult(
        CHECK,
        verdict.level(),
        verdict.level() == Level.OK ? "no problems found" : verdict.summary(),
        List.of(new Measure("critical", critical, "", new Thresholds(0, 0))));
  }
}
