package io.tidemark.tools.check;

import io.tidemark.findings.CheckResult;
import io.tidemark.findings.CheckResult.Thresholds;
import io.tidemark.findings.ClusterChecks;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Code shared by the checks. */
final class Checks {

  private Checks() {}

  /** Returns the thresholds, or rejects the command line if they contradict each other. */
  static Thresholds thresholds(CommandSpec spec, double warning, double critical) {
    try {
      return new Thresholds(warning, critical);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  /** Fetches the cluster status from any endpoint and evaluates it. A failed fetch is UNKNOWN. */
  static CheckResult evaluate(
      String check, ClientOptions client, Function<ClusterChecks, CheckResult> judge) {
    return evaluate(
        check,
        client.call(ApiCall.get("/v1/cluster")),
        Cluster.class,
        judge.compose(ClusterChecks::new));
  }

  /** Evaluates the body of a response. Any other result is UNKNOWN. */
  static <T> CheckResult evaluate(
      String check, ApiResult result, Class<T> body, Function<T, CheckResult> judge) {
    return switch (result) {
      case ApiResult.Response response when response.succeeded() ->
          response
              .tryAs(body)
              .map(judge)
              .orElseGet(
                  () -> CheckResult.unknown(check, response.endpoint() + " did not answer JSON"));
      case ApiResult.Response response ->
          CheckResult.unknown(check, Failure.of(response).lines().getFirst());
      case ApiResult.Unreachable unreachable ->
          CheckResult.unknown(
              check, "no endpoint answered: " + String.join("; ", unreachable.reasons()));
      case ApiResult.Unknown unknown -> CheckResult.unknown(check, unknown.reason());
    };
  }
}
