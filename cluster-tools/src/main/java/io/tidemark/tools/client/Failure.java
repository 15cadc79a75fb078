package io.tidemark.tools.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;

/**
 * A failed command's exit code and message.
 *
 * @param lines the lines to print on standard error
 */
public record Failure(ExitCode exitCode, List<String> lines) {

  public Failure {
    lines = List.copyOf(lines);
  }

  /** Returns a failure with a one-line message. */
  public static Failure of(ExitCode exitCode, String line) {
    return new Failure(exitCode, List.of(line));
  }

  /** Returns a failure that lists every endpoint with its error. */
  public static Failure of(ApiResult.Unreachable unreachable) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "no endpoint answered; is the cluster running? Set --endpoints or TIDEMARK_ENDPOINTS");
    unreachable.reasons().forEach(reason -> lines.add("  " + reason));
    return new Failure(ExitCode.UNREACHABLE, lines);
  }

  /** Returns a failure that warns against retrying blindly. */
  public static Failure of(ApiResult.Unknown unknown) {
    return new Failure(
        ExitCode.OUTCOME_UNKNOWN,
        List.of(
            "it is not known whether this took effect; look before you repeat it",
            "  " + unknown.reason()));
  }

  /** Returns the failure described by an error response's problem details (RFC 9457). */
  public static Failure of(ApiResult.Response response) {
    JsonNode problem = json(response);
    String code = problem.path("code").asText("");
    String detail = problem.path("detail").asText(problem.path("title").asText(""));
    List<String> lines = new ArrayList<>();
    lines.add(
        (detail.isEmpty()
                ? "the node answered with status " + response.status()
                : CommandHints.forCommands(detail))
            + keyAdvice(response));
    for (JsonNode fault : problem.path("errors")) {
      lines.add(
          "  %s: %s"
              .formatted(
                  fault.path("field").asText(),
                  CommandHints.forCommands(fault.path("detail").asText())));
    }
    lines.add(
        "  %s answered %d %s, request id %s"
            .formatted(
                response.endpoint(),
                response.status(),
                code,
                problem.path("request_id").asText("unknown")));
    boolean unknown = problem.path("outcome").asText("").equals("unknown");
    return new Failure(unknown ? ExitCode.OUTCOME_UNKNOWN : exitCode(response.status()), lines);
  }

  /** Returns a hint on supplying a key if the response is a 401. */
  private static String keyAdvice(ApiResult.Response response) {
    if (response.status() != HttpURLConnection.HTTP_UNAUTHORIZED) {
      return "";
    }
    return response.endpoint().key() == null
        ? "; supply a key with --api-key-file FILE or TIDEMARK_API_KEY"
        : "; check the key in --api-key-file, TIDEMARK_API_KEY_FILE or TIDEMARK_API_KEY";
  }

  /** Returns whether the response states that the request was refused and had no effect. */
  public static boolean nothingHappened(ApiResult.Response response) {
    return json(response).path("outcome").asText("").equals("refused");
  }

  private static ExitCode exitCode(int status) {
    return switch (status) {
      case 401, 403 -> ExitCode.NOT_ALLOWED;
      case 409, 412 -> ExitCode.CONFLICT;
      case 503 -> ExitCode.UNHEALTHY;
      default -> ExitCode.FAILED;
    };
  }

  /** Parses the body. Returns a missing node if it is not JSON, as with a proxy's error page. */
  static JsonNode json(ApiResult.Response response) {
    JsonMapper mapper = new JsonMapper();
    try {
      return mapper.readTree(response.text());
    } catch (JsonProcessingException e) {
      return mapper.missingNode();
    }
  }
}
