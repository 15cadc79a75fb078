package io.tidemark.node.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * All settings of a node, and the result of validating them.
 *
 * @param settings every setting, in the order of the documentation
 * @param loaded the resulting configuration, or its errors
 */
public record ConfigReport(List<EffectiveSetting> settings, LoadedConfig loaded) {

  public ConfigReport {
    settings = List.copyOf(settings);
  }

  static ConfigReport of(GivenSettings given, LoadedConfig loaded) {
    List<EffectiveSetting> settings = new ArrayList<>();
    for (Setting<?> setting : Settings.all()) {
      settings.add(
          given.isSet(setting)
              ? EffectiveSetting.of(setting, given.text(setting), given.origin(setting))
              : EffectiveSetting.ofDefault(setting, defaultOf(setting, loaded)));
    }
    return new ConfigReport(settings, loaded);
  }

  /** Returns the effective values by their names in the file, with secrets hidden. */
  public static Map<String, String> values(NodeConfig config) {
    Map<String, String> values = new LinkedHashMap<>();
    for (Setting<?> setting : Settings.all()) {
      values.put(setting.path(), EffectiveSetting.shown(setting, setting.valueIn(config)));
    }
    return values;
  }

  /** Returns the default; empty if there is none, or it depends on an invalid configuration. */
  private static String defaultOf(Setting<?> setting, LoadedConfig loaded) {
    return switch (loaded) {
      case LoadedConfig.Valid(NodeConfig config, _) -> setting.valueIn(config);
      case LoadedConfig.Refused _ ->
          setting.isLimit()
                  || setting.equals(Settings.HTTP)
                  || setting.equals(Settings.PEER_TLS_MODE)
              ? setting.defaultText()
              : "";
    };
  }
}
