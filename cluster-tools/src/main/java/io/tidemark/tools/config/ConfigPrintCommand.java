package io.tidemark.tools.config;

import io.tidemark.http.json.ApiJson;
import io.tidemark.node.config.ConfigReport;
import io.tidemark.node.config.EffectiveSetting;
import io.tidemark.node.config.LoadedConfig;
import io.tidemark.server.SettingFlags;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ArrayNode;

/** Prints every setting and where it comes from. */
@Command(
    name = "print",
    description = {
      "Print every setting with its value and source: a flag, an environment variable,"
          + " the file, or the default. Secrets are hidden.",
      "If the settings are invalid, prints them anyway and exits with code 2."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark config print --config /etc/tidemark/node.yaml",
      "  tidemark config print --config node.yaml --limit hold_millis_max=30000 -o json"
    })
final class ConfigPrintCommand implements Callable<Integer> {
  private final Map<String, String> environment;

  @Spec private CommandSpec spec;
  @Mixin private SettingFlags flags = SettingFlags.ofVoter();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "One of ${COMPLETION-CANDIDATES} (default: table).")
  private ClientOptions.Output output = ClientOptions.Output.TABLE;

  ConfigPrintCommand(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    ConfigReport report = flags.report(environment);
    List<EffectiveSetting> settings = report.settings();
    List<List<String>> rows = settings.stream().map(ConfigPrintCommand::row).toList();
    CommandOutput.print(
        spec,
        switch (output) {
          case TABLE -> Columns.aligned(List.of("SETTING", "VALUE", "FROM"), rows);
          case PLAIN -> Columns.tabbed(rows);
          case JSON -> json(settings);
        });
    return report.loaded() instanceof LoadedConfig.Refused(List<String> faults)
        ? CommandOutput.fail(spec, new Failure(ExitCode.USAGE, faults))
        : ExitCode.OK.code();
  }

  private static List<String> row(EffectiveSetting setting) {
    return List.of(
        setting.key(),
        setting.value().isEmpty() ? Columns.NOTHING : setting.value(),
        setting.origin());
  }

  private static String json(List<EffectiveSetting> settings) {
    ArrayNode array = ApiJson.MAPPER.createArrayNode();
    for (EffectiveSetting setting : settings) {
      array
          .addObject()
          .put("key", setting.key())
          .put("value", setting.value())
          .put("source", setting.source().name().toLowerCase(Locale.ROOT))
          .put("origin", setting.origin());
    }
    return array.toString();
  }
}
