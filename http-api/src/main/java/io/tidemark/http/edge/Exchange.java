package io.tidemark.http.edge;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpRequestWrapper;
import io.tidemark.clock.Ticker;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.request.RequestContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An HTTP request together with its caller and request id. */
public final class Exchange extends HttpRequestWrapper<Object> {

  private final RequestContext context;
  private final @Nullable String traceparent;
  private final long startNanos;
  private @Nullable String warning;

  @SuppressWarnings("unchecked") // The body is never read through this type.
  Exchange(
      HttpRequest<?> request,
      RequestContext context,
      @Nullable String traceparent,
      long startNanos) {
    super((HttpRequest<Object>) request);
    this.context = context;
    this.traceparent = traceparent;
    this.startNanos = startNanos;
  }

  /** Returns Micronaut's request. */
  public HttpRequest<?> request() {
    return getDelegate();
  }

  /** Returns the caller and the request id, as the node's services take them. */
  public RequestContext context() {
    return context;
  }

  /** Returns the W3C Trace Context header; null if it is absent or malformed. */
  @Nullable String traceparent() {
    return traceparent;
  }

  /** Returns the {@link Ticker} reading when the request arrived. */
  long startNanos() {
    return startNanos;
  }

  /**
   * Returns the request id, supplied by the client or generated. It appears in the response and
   * logs.
   */
  public String id() {
    return context.requestId();
  }

  /** Adds a warning to the response of an {@link Irreversible} route. */
  public void warn(String warning) {
    this.warning = warning;
  }

  Optional<String> warning() {
    return Optional.ofNullable(warning);
  }

  /** Returns a copy with the authenticated caller. */
  public Exchange withContext(RequestContext authenticated) {
    return new Exchange(request(), authenticated, traceparent, startNanos);
  }

  /** Returns a query parameter, and rejects the request if it is repeated. */
  public Optional<String> parameter(String name) {
    var values = getParameters().getAll(name);
    if (values.size() > 1) {
      throw HttpProblems.invalid(name, "is given more than once");
    }
    return values.stream().findFirst();
  }
}
