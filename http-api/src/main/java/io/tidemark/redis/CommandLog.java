package io.tidemark.redis;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.http.edge.ErrorHandler;
import io.tidemark.http.edge.RecentRequests;
import io.tidemark.http.edge.RequestLogScope;
import io.tidemark.http.edge.ServerErrorLog;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.request.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the outcome of commands in metrics and in the same logs as HTTP requests. Thread-safe.
 */
final class CommandLog {

  private static final int OK = 200;
  private static final int INTERNAL_ERROR = 500;
  private static final int UNAVAILABLE = 503;

  private final Ticker ticker;
  private final Counter succeeded;
  private final Counter refused;
  private final Counter failures;

  /**
   * Registers the metrics.
   *
   * @param connections supplies the number of open connections
   */
  CommandLog(MeterRegistry registry, Ticker ticker, IntSupplier connections) {
    this.ticker = ticker;
    this.succeeded = commands(registry, "granted");
    this.refused = commands(registry, "refused");
    this.failures =
        Counter.builder("tidemark.redis.failures")
            .description("Refused Redis commands that would have had the HTTP status 500 or 503")
            .register(registry);
    Gauge.builder("tidemark.redis.connections", connections::getAsInt)
        .description("Open connections to the Redis port")
        .register(registry);
  }

  private static Counter commands(MeterRegistry registry, String result) {
    return Counter.builder("tidemark.redis.commands")
        .description("Redis commands that operated on a key or were denied access")
        .tag("result", result)
        .register(registry);
  }

  /**
   * A running command, or a batch of commands for one key.
   *
   * @param key logged in place of the HTTP path
   */
  record Entry(String command, String key, String requestId, long startNanos) {}

  Entry begin(Session session, String command, NamespaceName name) {
    return new Entry(command, "redis:" + name, session.nextRequestId(), ticker.nanos());
  }

  /** Starts an entry for a command that has no key. */
  Entry begin(Session session, String command) {
    return new Entry(command, "redis", session.nextRequestId(), ticker.nanos());
  }

  /**
   * Records successful increments, which are left out of the recent requests.
   *
   * @param entry may be null while the access log is off
   */
  void issued(@Nullable Entry entry, int commands) {
    succeeded.increment(commands);
    if (entry != null && AccessLog.isEnabled()) {
      log(entry, OK);
    }
  }

  /** Records the success of any other command, or of a transaction's commands. */
  void succeeded(Entry entry, Session session, int commands) {
    issued(entry, commands);
    note(entry, session, OK);
  }

  /**
   * Records failed commands.
   *
   * @return the error to send to the client
   */
  String refused(Entry entry, Session session, int commands, Problem problem) {
    refused.increment(commands);
    ServerErrorLog.write(problem, entry.command(), entry.key(), entry.requestId(), null);
    int status = problem.code().status();
    // Anyone can make up a token whose key is pending.
    if ((status == INTERNAL_ERROR || status == UNAVAILABLE)
        && problem.code() != Problem.Code.TOKEN_KEY_PENDING) {
      failures.increment(commands);
    }
    note(entry, session, status);
    if (AccessLog.isEnabled()) {
      log(entry, status);
    }
    session.closeIfUnserved(problem);
    return ErrorText.of(problem);
  }

  /**
   * Records an internal error.
   *
   * @return the error to send to the client
   */
  String failed(Entry entry, Throwable cause) {
    refused.increment();
    failures.increment();
    try (var _ = new RequestLogScope(entry.requestId(), null)) {
      ErrorHandler.report(entry.requestId(), entry.command(), entry.key(), cause);
    }
    return "ERR internal_error: " + HttpProblems.internalError(entry.requestId(), false).detail();
  }

  private void note(Entry entry, Session session, int status) {
    RecentRequests.PROCESS.add(
        new RecentRequests.Request(
            Instant.now().truncatedTo(ChronoUnit.MILLIS),
            entry.requestId(),
            session.context().principal(),
            entry.command(),
            entry.key(),
            status,
            (ticker.nanos() - entry.startNanos()) / 1_000));
  }

  private void log(Entry entry, int status) {
    AccessLog.write(
        entry.command(),
        entry.key(),
        status,
        ticker.nanos() - entry.startNanos(),
        entry.requestId(),
        null);
  }
}
