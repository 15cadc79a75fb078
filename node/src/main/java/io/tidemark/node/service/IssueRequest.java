package io.tidemark.node.service;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.RequestContext;
import org.jspecify.annotations.Nullable;

/**
 * A request for IDs.
 *
 * @param context the caller. It may lack a request id, so that equal requests can share this object
 * @param count 1 to {@link #COUNT_MAX}
 * @param date the date of the document that the IDs are for; null for the current period
 * @param idempotency what identifies a retry of the request; null if it gets new IDs every time
 * @param series the series that the IDs print; empty if there is none
 */
public record IssueRequest(
    RequestContext context,
    Source source,
    int count,
    @Nullable DocumentDate date,
    @Nullable Idempotency idempotency,
    String series) {

  /** The maximum number of IDs per request. */
  public static final int COUNT_MAX = 10_000;

  public IssueRequest {
    if (count < 1 || count > COUNT_MAX) {
      throw new IllegalArgumentException(
          "count %d is not within 1..%d".formatted(count, COUNT_MAX));
    }
  }

  /** Creates a request for IDs of the current period. */
  public IssueRequest(RequestContext context, Source source, int count) {
    this(context, source, count, null, null, "");
  }

  /** Returns a copy with the given idempotency key or ref. */
  public IssueRequest withIdempotency(@Nullable Idempotency name) {
    return new IssueRequest(context, source, count, date, name, series);
  }

  /** Returns whether the request has no date, series, idempotency key or ref. */
  public boolean isPlain() {
    return date == null && idempotency == null && series.isEmpty();
  }

  /** Returns the tenant that the request acts in. */
  public TenantId tenant() {
    return context.tenant();
  }

  /** Returns a copy with the authenticated caller. */
  public IssueRequest by(Caller caller) {
    return new IssueRequest(
        new RequestContext(caller, context.requestId()), source, count, date, idempotency, series);
  }

  /** Returns a copy with a request id. */
  public IssueRequest named(String requestId) {
    return new IssueRequest(context.named(requestId), source, count, date, idempotency, series);
  }

  /** Selects the rule that generates the IDs. */
  public sealed interface Source {
    /** The rule of a namespace. */
    record OfNamespace(NamespaceName name) implements Source {}

    /** A {@linkplain Kind#isBuiltIn built-in} kind, which needs no namespace. */
    record OfKind(Kind kind) implements Source {
      public OfKind {
        if (!kind.isBuiltIn()) {
          throw new IllegalArgumentException(kind + " needs a namespace");
        }
      }
    }
  }
}
