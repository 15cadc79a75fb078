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
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.RequestProgress;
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
            .description(
                "Redis commands that a serving node refused with the HTTP status 500 or 503")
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
   * @param namespace null if the command has no key
   */
  record Entry(
      String command,
      @Nullable NamespaceName namespace,
      String requestId,
      RequestProgress progress) {
    /** Returns what is logged in place of the HTTP path. */
    String key() {
      return namespace == null ? "redis" : "redis:" + namespace;
    }

    /** Returns the context for the command's requests to the node. */
    RequestContext context(Session session) {
      return session.context().named(requestId).reportingTo(progress);
    }
  }

  Entry begin(Session session, String command, NamespaceName name) {
    return new Entry(command, name, session.nextRequestId(), new RequestProgress(ticker));
  }

  /** Starts an entry for a command that has no key. */
  Entry begin(Session session, String command) {
    return new Entry(command, null, session.nextRequestId(), new RequestProgress(ticker));
  }

  /**
   * Records successful increments, which are left out of the recent requests unless they are slow.
   *
   * @param entry null if they have not waited, and the access log is off
   */
  void issued(@Nullable Entry entry, Session session, int commands) {
    countSuccess(entry, commands);
    if (entry != null && RecentRequests.isSlow(entry.progress())) {
      note(entry, session, OK);
    }
  }

  private void countSuccess(@Nullable Entry entry, int commands) {
    succeeded.increment(commands);
    if (entry != null && AccessLog.isEnabled()) {
      log(entry, OK);
    }
  }

  /** Records the success of any other command, or of a transaction's commands. */
  void succeeded(Entry entry, Session session, int commands) {
    countSuccess(entry, commands);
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
    // Anyone can make up a token whose key is pending, and every restart refuses some commands.
    if ((status == INTERNAL_ERROR || status == UNAVAILABLE)
        && problem.code() != Problem.Code.TOKEN_KEY_PENDING
        && !problem.isNotServing()) {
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
        RecentRequests.Request.now(
            entry.requestId(),
            session.context().caller(),
            entry.command(),
            entry.key(),
            status,
            entry.namespace(),
            entry.progress()));
  }

  private void log(Entry entry, int status) {
    AccessLog.write(
        entry.command(), entry.key(), status, entry.progress().nanos(), entry.requestId(), null);
  }
}
