package io.tidemark.tools.cluster;

import io.tidemark.core.value.FeatureLevel;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Groups the commands for upgrades. */
@Command(
    name = "upgrade",
    description = "Show the state of an upgrade, or finish it.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark upgrade status"},
    subcommands = {UpgradeStatusCommand.class, UpgradeFinishCommand.class})
public final class UpgradeCommand {

  /**
   * Describes a cluster whose nodes all run an earlier version than this command. They report a
   * finished upgrade, both before the next one and after its rollback.
   *
   * @param level the cluster's feature level, which the nodes can't raise
   * @return empty if this version has no higher level
   */
  static Optional<String> awaitsThisVersion(int level) {
    return level >= FeatureLevel.LATEST
        ? Optional.empty()
        : Optional.of(
            ("Feature level %d, the highest that the reachable members support. No upgrade is in"
                    + " progress.\nThis command is from a later version, which supports level %d.")
                .formatted(level, FeatureLevel.LATEST));
  }
}
