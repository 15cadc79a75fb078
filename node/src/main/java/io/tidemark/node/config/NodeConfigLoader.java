package io.tidemark.node.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Loads a node's configuration. Flags override {@code TIDEMARK_*} variables, which override a YAML
 * file. All errors are reported together. Unknown settings are errors, so that a misspelt limit
 * does not silently fall back to its default.
 */
public final class NodeConfigLoader {
  /** Names the configuration file, and so can't be set in that file. */
  private static final String FILE_VARIABLE = Setting.VARIABLE_PREFIX + "CONFIG";

  /** Tidemark variables that are not node settings. */
  static final Set<String> OTHER_VARIABLES =
      Set.of(
          FILE_VARIABLE,
          Setting.VARIABLE_PREFIX + "API_KEY",
          Setting.VARIABLE_PREFIX + "API_KEY_FILE",
          Setting.VARIABLE_PREFIX + "CA_CERTIFICATE",
          Setting.VARIABLE_PREFIX + "ENDPOINTS",
          Setting.VARIABLE_PREFIX + "HOME",
          Setting.VARIABLE_PREFIX + "JAVA_OPTS",
          Setting.VARIABLE_PREFIX + "KAFKA_CA_CERTIFICATE",
          Setting.VARIABLE_PREFIX + "LOG",
          Setting.VARIABLE_PREFIX + "LOG_FORMAT",
          Setting.VARIABLE_PREFIX + "LOG_REQUESTS",
          // A restart command gets these to identify its node, and the node may inherit them.
          Setting.VARIABLE_PREFIX + "NODE",
          Setting.VARIABLE_PREFIX + "NODE_HTTP",
          Setting.VARIABLE_PREFIX + "NODE_RAFT",
          Setting.VARIABLE_PREFIX + "TENANT",
          Setting.VARIABLE_PREFIX + "TRACES_TO");

  /**
   * Variables that Kubernetes injects into every container if a Service is named {@code tidemark}
   * or {@code tidemark-anything}.
   */
  private static final Pattern KUBERNETES_VARIABLE =
      Pattern.compile(
          "TIDEMARK_(\\w+_)?(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT|PORT_\\d+_(TCP|UDP|SCTP)(_\\w+)?)");

  /** The properties of the Spring Boot starter, and the variables that Compose's users export. */
  private static final Pattern FOREIGN_VARIABLE =
      Pattern.compile(
          "TIDEMARK_(URLS(_\\d+_?)?|APIKEY|DEADLINE|(PREFETCH|TEST)_\\w+|SSL_(BUNDLE|CA_?CERTIFICATE)"
              + "|IMAGE|DISTRIBUTION|ISSUERS|MEMORY)");

  private final GivenSettings given = new GivenSettings();
  private @Nullable Path configFile;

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
    List<String> fatal = loader.takeAll(file, flags, environment);
    return ConfigReport.of(
        loader.given,
        fatal.isEmpty()
            ? new NodeConfigCheck(loader.given).result(loader.configFile, environment)
            : new LoadedConfig.Refused(fatal));
  }

  /** Loads and validates an issuer's configuration. The parameters are those of {@link #load}. */
  public static LoadedIssuerConfig loadIssuer(
      String file, Map<String, String> flags, Map<String, String> environment) {
    NodeConfigLoader loader = new NodeConfigLoader();
    List<String> fatal = loader.takeAll(file, flags, environment);
    return fatal.isEmpty()
        ? new IssuerConfigCheck(loader.given).result()
        : new LoadedIssuerConfig(null, fatal, Map.of());
  }

  /**
   * Loads only what it takes to read a node's archive, so it works on a machine without the node's
   * certificates. The parameters are those of {@link #load}.
   *
   * @throws IllegalArgumentException if those settings are missing or invalid
   */
  public static ArchiveAccess loadArchive(
      String file, Map<String, String> flags, Map<String, String> environment) {
    NodeConfigLoader loader = new NodeConfigLoader();
    List<String> fatal = loader.takeAll(file, flags, environment);
    if (!fatal.isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", fatal));
    }
    return new NodeConfigCheck(loader.given).archiveAccess();
  }

  /**
   * Reads all sources. If the file is unreadable, returns its errors, which are then the only ones
   * to report: its settings would all seem to be missing.
   */
  private List<String> takeAll(
      String file, Map<String, String> flags, Map<String, String> environment) {
    String path = file.isEmpty() ? environment.getOrDefault(FILE_VARIABLE, "") : file;
    boolean whole = path.isEmpty() || takeFile(path, file.isEmpty() ? FILE_VARIABLE : "--config");
    List<String> fatal = whole ? List.of() : List.copyOf(given.errors);
    takeVariables(environment);
    takeFlags(flags);
    return fatal;
  }

  /** Returns whether the file was read to its end. */
  private boolean takeFile(String path, String origin) {
    Path file;
    try {
      file = Path.of(path);
    } catch (InvalidPathException e) {
      given.errors.add("%s: '%s' is not a path: %s".formatted(origin, path, e.getReason()));
      return false;
    }
    configFile = file.toAbsolutePath().normalize();
    Optional<Map<String, GivenValue>> inFile = YamlSettings.read(file, given.errors);
    inFile
        .orElse(Map.of())
        .forEach((name, value) -> {
          Setting<?> setting = Settings.find(name);
          if (setting != null) {
            given.put(setting, value);
          } else {
            given.errors.add(unknown(value.origin(), name));
          }
        });
    return inFile.isPresent();
  }

  private String unknown(String origin, String key) {
    List<String> names = new ArrayList<>(Settings.sections());
    Settings.all().forEach(setting -> names.add(setting.path()));
    Optional<String> meant = Spelling.closest(key, names);
    if (meant.isPresent()) {
      given.misspelt.add(meant.get());
      return "%s: '%s' is not a setting; did you mean '%s'?".formatted(origin, key, meant.get());
    }
    boolean limit = key.startsWith(Setting.LIMITS + ".");
    String known =
        Settings.all().stream()
            .map(Setting::path)
            .filter(path -> path.startsWith(Setting.LIMITS + ".") == limit)
            .collect(Collectors.joining(", "));
    return "%s: '%s' is not a setting; there are: %s%s"
        .formatted(origin, key, known, limit ? "" : ", " + Setting.LIMITS);
  }

  private void takeVariables(Map<String, String> environment) {
    Map<String, Setting<?>> byVariable =
        Settings.all().stream().collect(Collectors.toMap(Setting::variable, setting -> setting));
    // Sorted, so that the same environment gives the same messages in the same order.
    new TreeMap<>(environment)
        .forEach((variable, value) -> {
          Setting<?> setting = byVariable.get(variable);
          if (setting == null) {
            rejectUnknownVariable(variable);
          } else if (value.isBlank()) {
            given.errors.add("%s is empty; give it a value or unset it".formatted(variable));
          } else {
            given.put(setting, new GivenValue(value.strip(), variable));
          }
        });
  }

  private void rejectUnknownVariable(String variable) {
    if (variable.startsWith(Setting.VARIABLE_PREFIX)
        && !OTHER_VARIABLES.contains(variable)
        && !FOREIGN_VARIABLE.matcher(variable).matches()
        && !KUBERNETES_VARIABLE.matcher(variable).matches()) {
      Optional<Setting<?>> meant =
          Spelling.closest(
                  variable.substring(Setting.VARIABLE_PREFIX.length()),
                  Settings.all().stream().map(Setting::path).toList())
              .map(Settings::find);
      meant.ifPresent(setting -> given.misspelt.add(setting.path()));
      given.errors.add(
          "%s is not a variable of Tidemark; unset it or correct its name. %s"
              .formatted(
                  variable,
                  meant
                      .map(setting -> "Did you mean %s?".formatted(setting.variable()))
                      .orElseGet(() ->
                          "There are: "
                              + Settings.all().stream()
                                  .map(Setting::variable)
                                  .collect(Collectors.joining(", ")))));
    }
  }

  private void takeFlags(Map<String, String> flags) {
    flags.forEach((path, value) -> {
      Setting<?> setting = Settings.find(path);
      if (setting == null) {
        given.errors.add(unknown(Setting.flagOf(path), path));
      } else if (value.isBlank()) {
        given.errors.add("%s is empty; give it a value or leave it out".formatted(setting.flag()));
      } else {
        given.put(setting, new GivenValue(value.strip(), setting.flag()));
      }
    });
  }
}
