package io.tidemark.tools.cluster;

import io.tidemark.findings.Verdict;
import io.tidemark.http.api.cluster.Findings;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Adds the findings to the output of a command whose exit code doesn't depend on them. */
final class VerdictLines {
  /** The command has its own result already, so it doesn't wait long. */
  private static final int RESPONSE_MILLIS_MAX = 5_000;

  private VerdictLines() {}

  /** Asks a node that has just responded. Returns nothing if it doesn't report its findings. */
  static Optional<Verdict> fetch(Endpoint node) {
    ApiCall call = ApiCall.get("/v1/cluster/findings").withResponseTimeout(RESPONSE_MILLIS_MAX);
    return new ApiClient(List.of(node)).call(call) instanceof ApiResult.Response response
            && response.succeeded()
        ? response.tryAs(Findings.class).filter(body -> body.findings() != null).map(Verdict::of)
        : Optional.empty();
  }

  /** Returns one line for each problem. */
  static String of(Verdict verdict) {
    return verdict.problems().stream()
        .map(each -> "%s: %s\n".formatted(each.severity(), each.message()))
        .collect(Collectors.joining());
  }
}
