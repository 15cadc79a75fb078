package io.tidemark.tools.client;

import io.tidemark.node.config.KeyFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** What every command that talks to a cluster takes. */
public final class ClientOptions {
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
          "HTTP addresses of nodes; any live one will do (also TIDEMARK_ENDPOINTS; default:"
              + " ${DEFAULT-VALUE}).")
  private List<String> endpoints = List.of();

  @Option(
      names = "--ca-certificate",
      paramLabel = "FILE",
      defaultValue = "${env:TIDEMARK_CA_CERTIFICATE:-}",
      description =
          "PEM file with the certificates that vouch for https endpoints (also"
              + " TIDEMARK_CA_CERTIFICATE; default: those that Java trusts).")
  private String caCertificate = "";

  @Option(
      names = "--api-key-file",
      paramLabel = "FILE",
      defaultValue = "${env:TIDEMARK_API_KEY_FILE:-}",
      description =
          "File with the key to show (also TIDEMARK_API_KEY_FILE, or TIDEMARK_API_KEY for the key"
              + " itself).")
  private String apiKeyFile = "";

  @Option(
      names = "--tenant",
      paramLabel = "NAME",
      defaultValue = "${env:TIDEMARK_TENANT:-}",
      description =
          "Whose things this is about, if you show a root key (also TIDEMARK_TENANT; default: the"
              + " key's own).")
  private String tenant = "";

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "One of ${COMPLETION-CANDIDATES} (default: the one that suits people).")
  private Output output = Output.TABLE;

  /** How a command prints what it found. */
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

  /** The form that was asked for. */
  public Output output() {
    return output;
  }

  /**
   * All endpoints, at least one, in the order in which they are tried.
   *
   * @throws ParameterException if an endpoint is not one, or who vouches for it can't be read
   */
  public List<Endpoint> endpoints() {
    String key = apiKey();
    List<Endpoint> parsed =
        understood("--endpoints or TIDEMARK_ENDPOINTS", () -> parsed(endpoints)).stream()
            .map(endpoint -> key.isEmpty() ? endpoint : endpoint.showing(key))
            .toList();
    if (caCertificate.isEmpty()) {
      return parsed;
    }
    SSLContext trust =
        understood(
            "--ca-certificate or TIDEMARK_CA_CERTIFICATE", () -> Trust.in(Path.of(caCertificate)));
    return parsed.stream().map(endpoint -> endpoint.trusting(trust)).toList();
  }

  /** Whether a key is shown. */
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
    return understood(
        "--api-key-file or TIDEMARK_API_KEY_FILE", () -> KeyFile.read(Path.of(apiKeyFile)));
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

  private <T> T understood(String option, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), option + ": " + e.getMessage(), e);
    }
  }

  /**
   * Makes a call.
   *
   * @throws ParameterException if an endpoint is not one
   */
  public ApiResult call(ApiCall call) {
    return new ApiClient(endpoints()).call(addressed(call));
  }

  /** The same call, about the tenant that was named, if one was. */
  public ApiCall addressed(ApiCall call) {
    return tenant.isEmpty() ? call : call.about(tenant);
  }
}
