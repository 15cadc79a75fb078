package io.tidemark.tools.check;

import io.tidemark.findings.CheckResult;
import io.tidemark.findings.ClusterChecks;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Checks that the cluster would survive the loss of any one zone. */
@Command(
    name = "zones",
    description = {
      "Check how the voters are spread over zones. A warning if the loss of one zone would leave no"
          + " majority, if only some voters have a zone, or if the preferred leader zone is"
          + " inconsistent.",
      "A cluster without zones is OK."
    },
    exitCodeOnInvalidInput = CheckResult.Level.UNKNOWN_CODE,
    exitCodeOnExecutionException = CheckResult.Level.UNKNOWN_CODE,
    footer = {"", "Example:", "  tidemark check zones"})
final class CheckZonesCommand implements Callable<Integer> {
  private static final String CHECK = "zones";

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    return PluginOutput.print(spec, client, Checks.evaluate(CHECK, client, ClusterChecks::zones));
  }
}
