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
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    FinishedUpgrade finished = response.as(FinishedUpgrade.class);
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> response.text();
          case PLAIN -> String.valueOf(finished.featureLevel());
          case TABLE ->
              finished.previousLevel() == finished.featureLevel()
                  ? UpgradeCommand.awaitsThisVersion(finished.featureLevel())
                      .orElse(
                          "the upgrade was finished already; the feature level is %d"
                              .formatted(finished.featureLevel()))
                  : "the upgrade is finished; the feature level rose from %d to %d"
                      .formatted(finished.previousLevel(), finished.featureLevel());
        });
    return ExitCode.OK.code();
  }
}
