package io.tidemark.node.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Loads a node's configuration. Flags override {@code TIDEMARK_*} variables, which override a YAML
 * file. All errors are reported together. Unknown settings are errors, so that a misspelt limit
 * does not silently fall back to its default.
 */
public final class NodeConfigLoader {
  /** Names the configuration file, and so can't be set in that file. */
  private static final String FILE_VARIABLE = ConfigKey.VARIABLE_PREFIX + "CONFIG";

  /** Tidemark variables that are not node settings. */
  static final Set<String> OTHER_VARIABLES =
      Set.of(
          FILE_VARIABLE,
          ConfigKey.VARIABLE_PREFIX + "API_KEY",
          ConfigKey.VARIABLE_PREFIX + "API_KEY_FILE",
          ConfigKey.VARIABLE_PREFIX + "CA_CERTIFICATE",
          ConfigKey.VARIABLE_PREFIX + "ENDPOINTS",
          ConfigKey.VARIABLE_PREFIX + "HOME",
          ConfigKey.VARIABLE_PREFIX + "JAVA_OPTS",
          ConfigKey.VARIABLE_PREFIX + "LOG",
          ConfigKey.VARIABLE_PREFIX + "LOG_FORMAT",
          ConfigKey.VARIABLE_PREFIX + "LOG_REQUESTS",
          // A restart command gets these to identify its node, and the node may inherit them.
          ConfigKey.VARIABLE_PREFIX + "NODE",
          ConfigKey.VARIABLE_PREFIX + "NODE_HTTP",
          ConfigKey.VARIABLE_PREFIX + "NODE_RAFT",
          ConfigKey.VARIABLE_PREFIX + "TENANT",
          ConfigKey.VARIABLE_PREFIX + "TRACES_TO");

  /**
   * Variables that Kubernetes injects into every container if a Service is named {@code tidemark}
   * or {@code tidemark-anything}.
   */
  private static final Pattern KUBERNETES_VARIABLE =
      Pattern.compile(
          "TIDEMARK_(\\w+_)?(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT|PORT_\\d+_(TCP|UDP|SCTP)(_\\w+)?)");

  /** The names of all settings and of their sections in the file. */
  private static final List<String> NAMES =
      Stream.concat(
              ConfigKey.ALL.stream().map(ConfigKey::path),
              Stream.of(ConfigKey.LIMITS, ConfigKey.BACKUP, ConfigKey.TLS, ConfigKey.PEER_TLS))
          .toList();

  private final List<String> errors = new ArrayList<>();
  private final Set<String> misspelt = new HashSet<>();
  private final Map<String, Setting> settings = new LinkedHashMap<>();

  private NodeConfigLoader() {}

  /**
   * Loads and validates a configuration. Reads the configuration file and the TLS files, and
   * changes nothing.
   *
   * @param file the flag {@code --config}, or empty to use the variable {@code TIDEMARK_CONFIG}
   * @param flags the command-line settings, by their names in the file: {@code data_dir}, {@code
   *     limits.hold_millis_max}
   * @param environment all variables of the process
   */
  public static LoadedConfig load(
      String file, Map<String, String> flags, Map<String, String> environment) {
    return report(file, flags, environment).loaded();
  }

  /** Loads a configuration like {@link #load}, and also reports the source of each setting. */
  public static ConfigReport report(
      String file, Map<String, String> flags, Map<String, String> environment) {
    NodeConfigLoader loader = new NodeConfigLoader();
    String path = file.isEmpty() ? environment.getOrDefault(FILE_VARIABLE, "") : file;
    boolean whole =
        path.isEmpty() || loader.takeFile(path, file.isEmpty() ? FILE_VARIABLE : "--config");
    List<String> ofFile = List.copyOf(loader.errors);
    loader.takeVariables(environment);
    loader.takeFlags(flags);
    return ConfigReport.of(
        loader.settings,
        // If the file is unreadable, don't also report its settings as missing.
        whole
            ? new NodeConfigCheck(loader.settings, loader.errors, loader.misspelt).result()
            : new LoadedConfig.Refused(ofFile));
  }

  /** Loads and validates an issuer's configuration. The parameters are those of {@link #load}. */
  public static LoadedIssuerConfig loadIssuer(
      String file, Map<String, String> flags, Map<String, String> environment) {
    NodeConfigLoader loader = new NodeConfigLoader();
    String path = file.isEmpty() ? environment.getOrDefault(FILE_VARIABLE, "") : file;
    if (!path.isEmpty() && !loader.takeFile(path, file.isEmpty() ? FILE_VARIABLE : "--config")) {
      return new LoadedIssuerConfig(null, loader.errors, Map.of());
    }
    loader.takeVariables(environment);
    loader.takeFlags(flags);
    return new IssuerConfigCheck(loader.settings, loader.errors, loader.misspelt).result();
  }

  /** Returns whether the file was read to its end. */
  private boolean takeFile(String path, String origin) {
    Path file;
    try {
      file = Path.of(path);
    } catch (InvalidPathException e) {
      errors.add("%s: '%s' is not a path: %s".formatted(origin, path, e.getReason()));
      return false;
    }
    Optional<Map<String, Setting>> inFile = YamlSettings.read(file, errors);
    Set<String> known = ConfigKey.ALL.stream().map(ConfigKey::path).collect(Collectors.toSet());
    inFile
        .orElse(Map.of())
        .forEach(
            (key, setting) -> {
              if (known.contains(key)) {
                settings.put(key, setting);
              } else {
                errors.add(unknown(setting.origin(), key));
              }
            });
    return inFile.isPresent();
  }

  private String unknown(String origin, String key) {
    Optional<String> meant = Spelling.closest(key, NAMES);
    if (meant.isPresent()) {
      misspelt.add(meant.get());
      return "%s: '%s' is not a setting; did you mean '%s'?".formatted(origin, key, meant.get());
    }
    boolean limit = key.startsWith(ConfigKey.LIMITS + ".");
    String known =
        ConfigKey.ALL.stream()
            .map(ConfigKey::path)
            .filter(path -> path.startsWith(ConfigKey.LIMITS + ".") == limit)
            .collect(Collectors.joining(", "));
    return "%s: '%s' is not a setting; there are: %s%s"
        .formatted(origin, key, known, limit ? "" : ", " + ConfigKey.LIMITS);
  }

  private void takeVariables(Map<String, String> environment) {
    Map<String, String> keyByVariable =
        ConfigKey.ALL.stream().collect(Collectors.toMap(ConfigKey::variable, ConfigKey::path));
    // Sorted, so that the same environment gives the same messages in the same order.
    new TreeMap<>(environment)
        .forEach(
            (variable, value) -> {
              String key = keyByVariable.get(variable);
              if (key == null) {
                rejectUnknownVariable(variable);
              } else if (value.isBlank()) {
                errors.add("%s is empty; give it a value or unset it".formatted(variable));
              } else {
                settings.put(key, new Setting(value.strip(), variable));
              }
            });
  }

  private void rejectUnknownVariable(String variable) {
    if (variable.startsWith(ConfigKey.VARIABLE_PREFIX)
        && !OTHER_VARIABLES.contains(variable)
        && !KUBERNETES_VARIABLE.matcher(variable).matches()) {
      Optional<ConfigKey> meant =
          Spelling.closest(
                  variable.substring(ConfigKey.VARIABLE_PREFIX.length()),
                  ConfigKey.ALL.stream().map(ConfigKey::path).toList())
              .map(ConfigKey::new);
      meant.ifPresent(key -> misspelt.add(key.path()));
      errors.add(
          "%s is not a variable of Tidemark; unset it or correct its name. %s"
              .formatted(
                  variable,
                  meant
                      .map(key -> "Did you mean %s?".formatted(key.variable()))
                      .orElseGet(
                          () ->
                              "There are: "
                                  + ConfigKey.ALL.stream()
                                      .map(ConfigKey::variable)
                                      .collect(Collectors.joining(", ")))));
    }
  }

  private void takeFlags(Map<String, String> flags) {
    Map<String, ConfigKey> keys =
        ConfigKey.ALL.stream().collect(Collectors.toMap(ConfigKey::path, key -> key));
    flags.forEach(
        (path, value) -> {
          ConfigKey key = keys.get(path);
          if (key == null) {
            errors.add(unknown(new ConfigKey(path).flag(), path));
          } else if (value.isBlank()) {
            errors.add("%s is empty; give it a value or leave it out".formatted(key.flag()));
          } else {
            settings.put(path, new Setting(value.strip(), key.flag()));
          }
        });
  }
}
