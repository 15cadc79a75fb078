package io.tidemark.node.config;

import java.util.List;

/** The result of loading a node's configuration. */
public sealed interface LoadedConfig {

  /**
   * The node may start.
   *
   * @param warnings one line for each setting that is allowed but probably unintended
   */
  record Valid(NodeConfig config, List<String> warnings) implements LoadedConfig {
    public Valid {
      warnings = List.copyOf(warnings);
    }
  }

  /**
   * The node must not start.
   *
   * @param faults one line per error, with the key, where it was set, the value and a fix
   */
  record Refused(List<String> faults) implements LoadedConfig {
    public Refused {
      faults = List.copyOf(faults);
    }
  }
}
