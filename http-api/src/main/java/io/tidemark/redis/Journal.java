package io.tidemark.redis;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.core.NamespaceName;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.http.edge.Errors;
import io.tidemark.http.edge.LoggedAs;
import io.tidemark.http.edge.RecentRequests;
import io.tidemark.http.edge.Refusal;
import io.tidemark.http.edge.RefusalLog;
import io.tidemark.http.edge.Ticker;
import io.tidemark.node.service.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells what became of commands, in the same logs and lists as for requests over HTTP. Safe for use
 * by many threads.
 */
final class Journal {

  private static final int OK = 200;

  private final Ticker ticker;
  private final Counter granted;
  private final Counter refused;

  /**
   * @param connections how many there are
   */
  Journal(MeterRegistry registry, Ticker ticker, IntSupplier connections) {
    this.ticker = ticker;
    this.granted = commands(registry, "granted");
    this.refused = commands(registry, "refused");
    Gauge.builder("tidemark.redis.connections", connections::getAsInt)
        .description("Connections to the port for Redis clients")
        .register(registry);
  }

  private static Counter commands(MeterRegistry registry, String result) {
    return Counter.builder("tidemark.redis.commands")
        .description(
            "Commands of Redis clients that were about keys, or refused for want of access")
        .tag("result", result)
        .register(registry);
  }

  /**
   * Commands of one sort, for one key, that are under way.
   *
   * @param key told where HTTP tells a path
   */
  record Entry(String command, String key, String requestId, long startNanos) {}

  Entry begin(Session session, String command, NamespaceName name) {
    return new Entry(command, "redis:" + name, session.nextRequestId(), ticker.nanos());
  }

  /** A command that is about no key. */
  Entry begin(Session session, String command) {
    return new Entry(command, "redis", session.nextRequestId(), ticker.nanos());
  }

  /**
   * Commands for numbers were granted. Only the access log tells of them.
   *
   * @param entry null if nobody reads that log
   */
  void issued(@Nullable Entry entry, int commands) {
    granted.increment(commands);
    if (entry != null && AccessLog.isOn()) {
      log(entry, OK);
    }
  }

  /** Another command, or those of a transaction, were granted. */
  void granted(Entry entry, Session session, int commands) {
    issued(entry, commands);
    note(entry, session, OK);
  }

  /**
   * Commands were refused.
   *
   * @return what to tell the client
   */
  String refused(Entry entry, Session session, int commands, Problem problem) {
    refused.increment(commands);
    Refusal refusal = Refusal.of(problem);
    RefusalLog.write(refusal, entry.command(), entry.key(), entry.requestId(), null);
    int status = refusal.type().status();
    note(entry, session, status);
    if (AccessLog.isOn()) {
      log(entry, status);
    }
    if (problem.code() == Problem.Code.DRAINING) {
      session.leave(); // Its client looks for a node then, and may find another one.
    }
    return ErrorText.of(problem);
  }

  /**
   * This node has failed.
   *
   * @return what to tell the client
   */
  String failed(Entry entry, Throwable cause) {
    refused.increment();
    try (var _ = new LoggedAs(entry.requestId(), null)) {
      Errors.report(entry.requestId(), entry.command(), entry.key(), cause);
    }
    return "ERR internal_error: " + Refusal.fault(entry.requestId(), false).detail();
  }

  private void note(Entry entry, Session session, int status) {
    RecentRequests.PROCESS.note(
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
