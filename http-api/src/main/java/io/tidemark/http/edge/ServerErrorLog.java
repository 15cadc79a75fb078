package io.tidemark.http.edge;

import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RunningRequest;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs server-side errors, with a rate limit: the first few per code and second, then a count of
 * the rest. Thread-safe.
 */
public final class ServerErrorLog {

  /** Lines per code and second. Further errors are only counted. */
  static final int LINES_MAX = 3;

  private static final Logger LOG = LoggerFactory.getLogger(ServerErrorLog.class);

  private static final int SERVER_FAULT = 500;

  /** Codes that have a 5xx status but are caused by the namespace's rule. */
  private static final Set<Problem.Code> CAUSED_BY_RULE =
      Set.of(Problem.Code.SEQUENCE_EXHAUSTED, Problem.Code.LAYOUT_EXHAUSTED);

  /** Internal errors are logged with their cause where they are caught. */
  private static final Problem.Code LOGGED_ELSEWHERE = Problem.Code.INTERNAL_ERROR;

  private static final ServerErrorLog PROCESS =
      new ServerErrorLog(CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS), LOG::warn);

  /** The number of errors per code in its current one-second interval. */
  private final ConcurrentHashMap<String, Integer> counts = new ConcurrentHashMap<>();

  private final Executor afterASecond;
  private final Consumer<String> lines;

  /**
   * Creates a log.
   *
   * @param afterASecond runs each task one second later
   */
  ServerErrorLog(Executor afterASecond, Consumer<String> lines) {
    this.afterASecond = afterASecond;
    this.lines = lines;
  }

  /**
   * Logs an error if it is server-side and within the rate limit.
   *
   * @param traceparent null if the request has none
   */
  public static void write(
      Problem refusal, String method, String path, String requestId, @Nullable String traceparent) {
    // Clients leave at any load. If many do, the port logs its overload.
    if (isServerError(refusal.code()) && !refusal.equals(RunningRequest.ABANDONED)) {
      PROCESS.log(refusal, method, path, requestId, traceparent);
    }
  }

  /** Returns whether a healthy cluster might have served the same request. */
  static boolean isServerError(Problem.Code code) {
    return code.status() >= SERVER_FAULT
        && !CAUSED_BY_RULE.contains(code)
        && code != LOGGED_ELSEWHERE;
  }

  void log(
      Problem refusal, String method, String path, String requestId, @Nullable String traceparent) {
    String code = refusal.code().word();
    int number = counts.merge(code, 1, Integer::sum);
    if (number == 1) {
      afterASecond.execute(() -> end(code));
    }
    if (number <= LINES_MAX) {
      try (var _ = new RequestLogScope(requestId, traceparent)) {
        lines.accept(
            "refused %s %s with %d %s: %s"
                .formatted(
                    method,
                    LoggedTargets.of(path),
                    refusal.code().status(),
                    code,
                    refusal.detail()));
      }
    }
  }

  private void end(String code) {
    Integer refusals = counts.remove(code);
    if (refusals != null && refusals > LINES_MAX) {
      lines.accept(
          "refused %d more requests with %s within a second".formatted(refusals - LINES_MAX, code));
    }
  }
}
