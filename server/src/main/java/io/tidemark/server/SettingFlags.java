package io.tidemark.server;

import io.tidemark.node.config.ConfigReport;
import io.tidemark.node.config.LoadedIssuerConfig;
import io.tidemark.node.config.NodeConfigLoader;
import io.tidemark.node.config.Setting;
import io.tidemark.node.config.Settings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A picocli mixin with a flag for each row of {@link Settings}. */
public final class SettingFlags {
  private final Function<Setting<?>, Setting.@Nullable Help> helpOf;
  private final Map<String, OptionSpec> optionByPath = new LinkedHashMap<>();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The YAML configuration file (TIDEMARK_CONFIG).")
  private String file = "";

  @Option(
      names = "--limit",
      paramLabel = "KEY=VALUE",
      description = "Set a limit, such as hold_millis_max=30000. Repeatable.")
  private Map<String, String> limits = new LinkedHashMap<>();

  private @Nullable CommandSpec spec;

  private SettingFlags(Function<Setting<?>, Setting.@Nullable Help> helpOf) {
    this.helpOf = helpOf;
  }

  public static SettingFlags ofVoter() {
    return new SettingFlags(Setting::voterHelp);
  }

  static SettingFlags ofIssuer() {
    return new SettingFlags(Setting::issuerHelp);
  }

  /** Called by picocli while it builds the command. */
  @Spec
  void addOptions(CommandSpec mixin) {
    spec = mixin;
    for (Setting<?> setting : Settings.all()) {
      if (!setting.isLimit()) {
        OptionSpec option = option(setting);
        optionByPath.put(setting.path(), option);
        mixin.addOption(option);
      }
    }
  }

  private OptionSpec option(Setting<?> setting) {
    OptionSpec.Builder option = OptionSpec.builder(setting.flag()).type(String.class);
    Setting.Help help = helpOf.apply(setting);
    // A flag that doesn't apply is still accepted, so that the error can say why.
    return help == null
        ? option.hidden(true).build()
        : option.paramLabel(help.label()).description(help.text()).build();
  }

  /** Resolves a voter's configuration, without side effects. */
  public ConfigReport report(Map<String, String> environment) {
    return NodeConfigLoader.report(file, given(), environment);
  }

  LoadedIssuerConfig loadIssuer(Map<String, String> environment) {
    return NodeConfigLoader.loadIssuer(file, given(), environment);
  }

  /** Returns the flags that were given, by their paths in the configuration file. */
  private Map<String, String> given() {
    Map<String, String> flags = new LinkedHashMap<>();
    optionByPath.forEach((path, option) -> {
      String value = option.getValue();
      if (value != null) {
        flags.put(path, value);
      }
    });
    // picocli refuses a repeated flag, but not a repeated key of a map.
    if (spec != null && spec.findOption("--limit").originalStringValues().size() > limits.size()) {
      throw new ParameterException(spec.commandLine(), "--limit has a key twice; keep one");
    }
    limits.forEach((name, value) -> flags.put(Setting.LIMITS + "." + name, value));
    return flags;
  }
}
