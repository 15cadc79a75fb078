package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.Upgrade;
import io.tidemark.http.api.cluster.UpgradeMember;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Shows the state of an upgrade. */
@Command(
    name = "status",
    description =
        "Show the feature level, each member's version, and whether a rollback is possible.",
    footer = {"", "Example:", "  tidemark upgrade status"})
final class UpgradeStatusCommand implements Callable<Integer> {

  private static final List<String> HEADER =
      List.of("NODE", "ROLE", "STATE", "VERSION", "SUPPORTS", "MODE", "MIGRATED");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    ApiResult result = client.call(ApiCall.get("/v1/cluster/upgrade"));
    if (!(result instanceof ApiResult.Response response)
        || !response.succeeded()
        || client.output() == ClientOptions.Output.JSON) {
      return CommandOutput.print(spec, result);
    }
    Upgrade upgrade = response.as(Upgrade.class);
    List<List<String>> rows = upgrade.members().stream().map(UpgradeStatusCommand::row).toList();
    CommandOutput.print(
        spec,
        client.output() == ClientOptions.Output.PLAIN
            ? Columns.tabbed(rows)
            : Columns.aligned(HEADER, rows) + "\n" + String.join("\n", summary(upgrade)));
    return ExitCode.OK.code();
  }

  private static List<String> row(UpgradeMember member) {
    Boolean migrated = member.migrated();
    return List.of(
        member.name(),
        member.role(),
        member.state(),
        Objects.toString(member.version(), Columns.NOTHING),
        Objects.toString(member.supportedLevel(), Columns.NOTHING),
        Objects.toString(member.mode(), Columns.NOTHING),
        migrated == null ? Columns.NOTHING : migrated ? "yes" : "no");
  }

  private static List<String> summary(Upgrade upgrade) {
    if (!upgrade.rollbackPossible()) {
      return List.of(
          UpgradeCommand.awaitsThisVersion(upgrade.featureLevel())
              .orElse(
                  "Feature level %d. The upgrade is finished, and a rollback is not possible."
                      .formatted(upgrade.featureLevel())));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "Feature level %d of %d. A rollback is still possible."
            .formatted(upgrade.featureLevel(), upgrade.targetLevel()));
    if (upgrade.members().stream()
        .noneMatch(member -> member.role().equals("voter") && "manual".equals(member.mode()))) {
      lines.add(
          "No reachable voter has 'upgrade: manual', so the level can rise by itself once all"
              + " voters and issuers are upgraded.");
    }
    upgrade.obstacles().forEach(obstacle -> lines.add("Before finishing: " + obstacle + "."));
    if (upgrade.obstacles().isEmpty()) {
      lines.add("To finish the upgrade, run: tidemark upgrade finish");
    }
    return List.copyOf(lines);
  }
}
