package io.tidemark.tools.client;

import io.tidemark.http.api.ProblemDetails;
import io.tidemark.server.command.ExitCode;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A failed command's exit code and message.
 *
 * @param lines the lines to print on standard error
 */
public record Failure(ExitCode exitCode, List<String> lines) {

  /** Explains how to get a key while access control is not enforced. */
  public static final String FIRST_KEY =
      "If the cluster has no key yet, 'tidemark access report' creates the root key, and clients"
          + " still need none.";

  private static final String SUPPLY_KEY =
      "; supply a key with --api-key-file FILE or TIDEMARK_API_KEY";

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
    // The body may come from a proxy, so any field may be missing.
    Optional<ProblemDetails> problem = response.tryAs(ProblemDetails.class);
    String code = problem.map(ProblemDetails::code).orElse("");
    String detail =
        problem.map(ProblemDetails::detail).or(() -> problem.map(ProblemDetails::title)).orElse("");
    List<String> lines = new ArrayList<>();
    lines.add(
        (detail.isEmpty()
                ? "the node answered with status " + response.status()
                : CommandHints.forCommands(detail))
            + keyAdvice(response, code));
    for (ProblemDetails.FieldError error : problem.map(ProblemDetails::errors).orElse(List.of())) {
      lines.add("  %s: %s".formatted(error.field(), CommandHints.forCommands(error.detail())));
    }
    lines.add(
        "  %s answered %d %s, request id %s"
            .formatted(
                response.endpoint(),
                response.status(),
                code,
                problem.map(ProblemDetails::requestId).orElse("unknown")));
    boolean unknown = hasOutcome(response, "unknown");
    return new Failure(unknown ? ExitCode.OUTCOME_UNKNOWN : exitCode(response.status()), lines);
  }

  /** Returns a hint on supplying a key, if a missing or invalid one caused the refusal. */
  private static String keyAdvice(ApiResult.Response response, String code) {
    // While access is enforced, a request without a key gets a 401 instead.
    if (code.equals("not_allowed") && response.endpoint().key() == null) {
      return SUPPLY_KEY + ". " + FIRST_KEY;
    }
    if (response.status() != HttpURLConnection.HTTP_UNAUTHORIZED) {
      return "";
    }
    return response.endpoint().key() == null
        ? SUPPLY_KEY
        : "; check the key in --api-key-file, TIDEMARK_API_KEY_FILE or TIDEMARK_API_KEY";
  }

  /** Returns whether the response states that the request was refused and had no effect. */
  public static boolean nothingHappened(ApiResult.Response response) {
    return hasOutcome(response, "refused");
  }

  private static ExitCode exitCode(int status) {
    return switch (status) {
      case 401, 403 -> ExitCode.NOT_ALLOWED;
      case 409, 412 -> ExitCode.CONFLICT;
      case 503 -> ExitCode.UNHEALTHY;
      default -> ExitCode.FAILED;
    };
  }

  static boolean hasOutcome(ApiResult.Response response, String outcome) {
    return response
        .tryAs(ProblemDetails.class)
        .filter(problem -> outcome.equals(problem.outcome()))
        .isPresent();
  }
}
