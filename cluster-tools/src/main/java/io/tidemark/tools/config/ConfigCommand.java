package io.tidemark.tools.config;

import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Groups the configuration commands, which need no running node. */
@Command(
    name = "config",
    description = "Print or validate a node's configuration without starting it.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark config print --config node.yaml"})
public final class ConfigCommand {
  private ConfigCommand() {}

  public static CommandLine commandLine(Map<String, String> environment) {
    return new CommandLine(new ConfigCommand())
        .addSubcommand(new ConfigPrintCommand(environment))
        .addSubcommand(new ConfigValidateCommand(environment));
  }
}
