package io.tidemark.http.edge;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a line for every response and records a span for every traced request. Both are optional.
 */
public final class AccessLog {

  private static final Logger LOG = LoggerFactory.getLogger("io.tidemark.http.access");

  private static volatile @Nullable Tracing tracing;

  private AccessLog() {}

  /** Receives the responses to traced requests, on the thread that sends them. */
  @FunctionalInterface
  public interface Tracing {

    /**
     * Records a response. Must not block.
     *
     * @param nanos the time from request to response
     * @param traceparent a well-formed header value
     */
    void onResponse(String method, String uri, int status, long nanos, String traceparent);
  }

  /** Sets the tracer for this process; null turns tracing off. */
  public static void trace(@Nullable Tracing tracer) {
    tracing = tracer;
  }

  /** Returns whether access logging or tracing is enabled. */
  public static boolean isEnabled() {
    return LOG.isDebugEnabled() || tracing != null;
  }

  /**
   * Logs and traces one response.
   *
   * @param nanos the time from request to response
   */
  public static void write(
      String method,
      Object uri,
      int status,
      long nanos,
      String requestId,
      @Nullable String traceparent) {
    String target = LoggedTargets.of(uri.toString());
    if (LOG.isDebugEnabled()) {
      try (var _ = new RequestLogScope(requestId, traceparent)) {
        LOG.debug("{} {} {} in {} us", method, target, status, nanos / 1_000);
      }
    }
    Tracing tracer = tracing;
    if (tracer != null && traceparent != null) {
      tracer.onResponse(method, target, status, nanos, traceparent);
    }
  }

  /** Adds a request to the recent ones, and logs and traces it if that is enabled. */
  public static void record(
      RecentRequests.Request request, Supplier<?> uri, Supplier<@Nullable String> traceparent) {
    RecentRequests.PROCESS.add(request);
    if (isEnabled()) {
      write(
          request.method(),
          uri.get(),
          request.status(),
          request.micros() * 1_000,
          request.id(),
          traceparent.get());
    }
  }
}
