package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.FinishedUpgrade;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Finishes an upgrade. */
@Command(
    name = "finish",
    description = {
      "Raise the feature level. The upgrade can't be rolled back afterwards.",
      "Refused unless every member is reachable and runs the new version. Safe to repeat."
    },
    footer = {"", "Example:", "  tidemark upgrade finish --yes"})
final class UpgradeFinishCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private ConfirmationPrompt consent;

  @Override
  public Integer call() {
    if (!consent.confirm("No member can return to the previous version after this.", "finish")) {
      return ExitCode.FAILED.code();
    }
    ApiResult result = client.call(ApiCall.idempotent("POST", "/v1/cluster/upgrade/finish", null));
    return CommandOutput.print(
        spec,
        client,
        result,
        FinishedUpgrade.class,
        finished -> String.valueOf(finished.featureLevel()),
        UpgradeFinishCommand::sentence);
  }

  private static String sentence(FinishedUpgrade finished) {
    int level = finished.featureLevel();
    return finished.previousLevel() == level
        ? UpgradeCommand.awaitsThisVersion(level)
            .orElse("the upgrade was finished already; the feature level is %d".formatted(level))
        : "the upgrade is finished; the feature level rose from %d to %d"
            .formatted(finished.previousLevel(), level);
  }
}
