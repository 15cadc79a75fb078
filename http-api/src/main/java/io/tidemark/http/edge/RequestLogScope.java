package io.tidemark.http.edge;

import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** Adds the request id and trace context to this thread's log lines until closed. */
public final class RequestLogScope implements AutoCloseable {

  private final boolean traced;

  /**
   * Enters the logging context.
   *
   * @param traceparent null if the request has none
   */
  public RequestLogScope(String requestId, @Nullable String traceparent) {
    traced = traceparent != null;
    MDC.put("request_id", requestId);
    if (traced) {
      MDC.put(TraceContext.HEADER, traceparent);
    }
  }

  RequestLogScope(Exchange exchange) {
    this(exchange.id(), exchange.traceparent());
  }

  @Override
  public void close() {
    MDC.remove("request_id");
    if (traced) {
      MDC.remove(TraceContext.HEADER);
    }
  }
}
