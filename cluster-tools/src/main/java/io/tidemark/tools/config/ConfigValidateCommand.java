package io.tidemark.tools.config;

import io.tidemark.node.config.LoadedConfig;
import io.tidemark.server.SettingFlags;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Validates settings as a starting node would. */
@Command(
    name = "validate",
    description =
        "Validate a node's settings as it would at startup. If they are invalid, prints"
            + " each error on standard error and exits with code 2.",
    footer = {"", "Example:", "  tidemark config validate --config /etc/tidemark/node.yaml"})
final class ConfigValidateCommand implements Callable<Integer> {
  private final Map<String, String> environment;

  @Spec private CommandSpec spec;
  @Mixin private SettingFlags flags = SettingFlags.ofVoter();

  ConfigValidateCommand(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    return switch (flags.report(environment).loaded()) {
      case LoadedConfig.Refused(List<String> faults) ->
          CommandOutput.fail(spec, new Failure(ExitCode.USAGE, faults));
      case LoadedConfig.Valid(var config, List<String> warnings) -> {
        warnings.forEach(warning -> spec.commandLine().getErr().println("warning: " + warning));
        spec.commandLine().getErr().flush();
        CommandOutput.print(
            spec,
            "valid: node %s, one of %d, data in %s"
                .formatted(config.name(), config.peers().size(), config.dataDir()));
        yield ExitCode.OK.code();
      }
    };
  }
}
