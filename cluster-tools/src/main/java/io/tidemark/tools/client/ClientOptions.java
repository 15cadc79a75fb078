package io.tidemark.tools.client;

import io.tidemark.node.config.ApiKeyFile;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** The options shared by all commands that connect to a cluster. */
public final class ClientOptions {
  private static final Duration WAIT_MAX = Duration.ofHours(24);
  private static final String KEY_OF_ENVIRONMENT =
      Objects.requireNonNullElse(System.getenv("TIDEMARK_API_KEY"), "");

  @Spec(Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--endpoints",
      paramLabel = "URL",
      split = ",",
      defaultValue =
          "${env:TIDEMARK_ENDPOINTS:-http://127.0.0.1:8080,http://127.0.0.1:8081,http://127.0.0.1:8082}",
      description =
          "HTTP addresses of nodes; one live node is enough (also TIDEMARK_ENDPOINTS;"
              + " default: ${DEFAULT-VALUE}).")
  private List<String> endpoints = List.of();

  @MayBeEmpty
  @Option(
      names = "--ca-certificate",
      paramLabel = "FILE",
      defaultValue = "${env:TIDEMARK_CA_CERTIFICATE:-}",
      description =
          "PEM file with the CA certificates to trust for https endpoints (also"
              + " TIDEMARK_CA_CERTIFICATE; default: Java's trust store).")
  private String caCertificate = "";

  @Option(
      names = "--api-key-file",
      paramLabel = "FILE",
      defaultValue = "${env:TIDEMARK_API_KEY_FILE:-}",
      description =
          "File with the API key (also TIDEMARK_API_KEY_FILE, or TIDEMARK_API_KEY for the"
              + " key itself).")
  private String apiKeyFile = "";

  @Option(
      names = "--tenant",
      paramLabel = "NAME",
      defaultValue = "${env:TIDEMARK_TENANT:-}",
      description =
          "The tenant to act on; another tenant requires a root key (also TIDEMARK_TENANT;"
              + " default: the key's tenant).")
  private String tenant = "";

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      preprocessor = CsvAlias.class,
      description = "One of ${COMPLETION-CANDIDATES} (default: table).")
  private Output output = Output.TABLE;

  /** The output format. */
  public enum Output {
    TABLE,
    JSON,
    PLAIN;

    @Override
    public String toString() {
      return switch (this) {
        case TABLE -> "table";
        case JSON -> "json";
        case PLAIN -> "plain";
      };
    }
  }

  /** Returns the selected output format. */
  public Output output() {
    return output;
  }

  /**
   * Returns the endpoints, at least one, in the order in which they are tried.
   *
   * @throws ParameterException if an endpoint is invalid or the CA file is unreadable
   */
  public List<Endpoint> endpoints() {
    String key = apiKey();
    List<Endpoint> parsed =
        parseOption("--endpoints or TIDEMARK_ENDPOINTS", () -> parsed(endpoints)).stream()
            .map(endpoint -> key.isEmpty() ? endpoint : endpoint.withApiKey(key))
            .toList();
    if (caCertificate.isEmpty()) {
      return parsed;
    }
    SSLContext trust =
        parseOption(
            "--ca-certificate or TIDEMARK_CA_CERTIFICATE", () -> Trust.in(Path.of(caCertificate)));
    return parsed.stream().map(endpoint -> endpoint.withTrust(trust)).toList();
  }

  /** Returns the tenant given by {@code --tenant}. */
  public Optional<String> tenant() {
    return Optional.of(tenant).filter(name -> !name.isEmpty());
  }

  /** Returns what an advised command needs to act on the same tenant; empty for the key's own. */
  public String tenantOption() {
    return tenant().map(name -> " --tenant " + name).orElse("");
  }

  /** Returns whether an API key was supplied. */
  public boolean hasApiKey() {
    return !apiKey().isEmpty();
  }

  private String apiKey() {
    if (apiKeyFile.isEmpty()) {
      String key = KEY_OF_ENVIRONMENT.strip();
      if (!key.chars().allMatch(c -> c >= ' ' && c <= '~')) {
        throw new ParameterException(
            spec.commandLine(),
            "TIDEMARK_API_KEY has a line break or another character that no key has; set it to the"
                + " key only, or name the file that holds the key with --api-key-file");
      }
      return key;
    }
    return parseOption(
        "--api-key-file or TIDEMARK_API_KEY_FILE", () -> ApiKeyFile.read(Path.of(apiKeyFile)));
  }

  private static List<Endpoint> parsed(List<String> endpoints) {
    try {
      return endpoints.stream().map(Endpoint::parse).toList();
    } catch (IllegalArgumentException e) {
      // A comma may have split a password, so that the faulty part has no '@' of its own.
      String all = String.join(",", endpoints);
      throw all.contains("@") ? new IllegalArgumentException(Endpoint.notAnEndpoint(all)) : e;
    }
  }

  private <T> T parseOption(String option, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), option + ": " + e.getMessage(), e);
    }
  }

  /**
   * Sends a request.
   *
   * @throws ParameterException if an endpoint is invalid
   */
  public ApiResult call(ApiCall call) {
    return new ApiClient(endpoints()).call(addressed(call));
  }

  /** Returns the request addressed to the tenant given by {@code --tenant}, if any. */
  public ApiCall addressed(ApiCall call) {
    return tenant.isEmpty() ? call : call.forTenant(tenant);
  }

  /** Parses the value of an option that limits a wait. */
  public static Duration parseWait(CommandSpec spec, String option, String text) {
    try {
      Duration parsed = Duration.parse("PT" + text.toUpperCase(Locale.ROOT));
      if (!parsed.isNegative() && parsed.compareTo(WAIT_MAX) <= 0) {
        return parsed;
      }
    } catch (DateTimeParseException e) {
      // Reported below.
    }
    throw new ParameterException(
        spec.commandLine(),
        "%s: '%s' is not a time of up to 24h, such as 30s or 10m".formatted(option, text));
  }
}
