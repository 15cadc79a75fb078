package io.tidemark.tools.cluster;

import io.tidemark.tools.cluster.reconcile.ReconcileCommand;
import picocli.CommandLine.Command;

/** Groups the cluster-wide commands. */
@Command(
    name = "cluster",
    description =
        "Inspect the cluster, transfer leadership, reconcile its voters, or restart it node by"
            + " node.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark cluster status"},
    subcommands = {
      ClusterStatusCommand.class,
      ClusterHealthCommand.class,
      ClusterFindingsCommand.class,
      ClusterTrafficCommand.class,
      LimitsCommand.class,
      ClusterTimeCommand.class,
      TransferLeaderCommand.class,
      ReconcileCommand.class,
      RollingRestartCommand.class
    })
public final class ClusterCommand {}
