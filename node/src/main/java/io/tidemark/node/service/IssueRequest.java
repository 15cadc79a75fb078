package io.tidemark.node.service;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.RunningRequest;
import org.jspecify.annotations.Nullable;

/**
 * A request for IDs.
 *
 * @param context the caller. It may lack a request id, so that equal requests can share this object
 * @param count 1 to {@link #COUNT_MAX}
 * @param date the date of the document that the IDs are for; null for the current period
 * @param idempotency what identifies a retry of the request; null if it gets new IDs every time
 * @param series the series that the IDs print; empty if there is none
 * @param corrects the document that this one corrects; null if there is none
 */
public record IssueRequest(
    RequestContext context,
    Source source,
    int count,
    @Nullable DocumentDate date,
    @Nullable Idempotency idempotency,
    String series,
    @Nullable DocumentId corrects) {

  /** The maximum number of IDs per request. */
  public static final int COUNT_MAX = 10_000;

  public IssueRequest {
    if (count < 1 || count > COUNT_MAX) {
      throw new IllegalArgumentException(
          "count %d is not within 1..%d".formatted(count, COUNT_MAX));
    }
  }

  /** Creates a request that corrects no document. */
  public IssueRequest(
      RequestContext context,
      Source source,
      int count,
      @Nullable DocumentDate date,
      @Nullable Idempotency idempotency,
      String series) {
    this(context, source, count, date, idempotency, series, null);
  }

  /** Creates a request for IDs of the current period. */
  public IssueRequest(RequestContext context, Source source, int count) {
    this(context, source, count, null, null, "");
  }

  /** Returns a copy with the given idempotency key or ref. */
  public IssueRequest withIdempotency(@Nullable Idempotency name) {
    return new IssueRequest(context, source, count, date, name, series, corrects);
  }

  /** Returns a copy that corrects the given document. */
  public IssueRequest correcting(DocumentId target) {
    return new IssueRequest(context, source, count, date, idempotency, series, target);
  }

  /** Returns a copy with another context. */
  public IssueRequest withContext(RequestContext other) {
    return new IssueRequest(other, source, count, date, idempotency, series, corrects);
  }

  /**
   * Returns whether the request has no date, series, idempotency key, ref or document to correct.
   */
  public boolean isPlain() {
    return date == null && idempotency == null && series.isEmpty() && corrects == null;
  }

  /** Returns the tenant that the request acts in. */
  public TenantId tenant() {
    return context.tenant();
  }

  /** Returns a copy with the authenticated caller. */
  public IssueRequest by(Caller caller) {
    return withContext(context.by(caller));
  }

  /** Returns a copy with a request id. */
  public IssueRequest named(String requestId) {
    return withContext(context.named(requestId));
  }

  /** Returns a copy that may wait. */
  public IssueRequest in(RunningRequest running) {
    return withContext(context.in(running));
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
