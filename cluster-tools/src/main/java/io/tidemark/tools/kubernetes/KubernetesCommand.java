package io.tidemark.tools.kubernetes;

import picocli.CommandLine.Command;

/** {@code tidemark kubernetes}. */
@Command(
    name = "kubernetes",
    description = "The steps that the Helm chart runs in its pods.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      PrepareCommand.class,
      RenewCommand.class,
      OperateCommand.class,
      ZoneCommand.class,
      BackupCommand.class,
      RestoreCommand.class
    },
    footer = {"", "Example:", "  tidemark kubernetes renew --name tidemark"})
public final class KubernetesCommand {}
