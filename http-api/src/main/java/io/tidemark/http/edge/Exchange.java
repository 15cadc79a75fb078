package io.tidemark.http.edge;

import io.micronaut.http.HttpRequest;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.node.service.request.RequestContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request together with its caller and request id.
 *
 * @param traceparent the W3C Trace Context header; null if absent or malformed
 * @param startNanos the {@link Ticker} reading when the request arrived
 */
public record Exchange(
    HttpRequest<?> request, RequestContext context, @Nullable String traceparent, long startNanos) {

  /**
   * Returns the request id, supplied by the client or generated. It appears in the response and
   * logs.
   */
  public String id() {
    return context.requestId();
  }

  /** Returns a copy with the authenticated caller. */
  Exchange withContext(RequestContext authenticated) {
    return new Exchange(request, authenticated, traceparent, startNanos);
  }

  /** Returns a query parameter, and rejects the request if it is repeated. */
  public Optional<String> parameter(String name) throws ApiErrorException {
    var values = request.getParameters().getAll(name);
    if (values.size() > 1) {
      throw ApiError.invalid(name, "is given more than once").asException();
    }
    return values.stream().findFirst();
  }
}
