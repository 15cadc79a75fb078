package io.tidemark.node.service;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.RunningRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request for IDs.
 *
 * @param context the caller. It may lack a request id, so that equal requests can share this object
 * @param count 1 to {@link #COUNT_MAX}
 * @param date the date of the document that the IDs are for; null for the current period
 * @param idempotency what identifies a retry of the request; null if it gets new IDs every time
 * @param series the series that the IDs print; empty if there is none
 * @param seriesList unprinted series that each take an equal share of the IDs; empty unless {@code
 *     series} is
 * @param corrects the document that this one corrects; null if there is none
 * @param creation creates the namespace, a plain counter, with its first IDs; null if it exists
 */
public record IssueRequest(
    RequestContext context,
    Source source,
    int count,
    @Nullable DocumentDate date,
    @Nullable Idempotency idempotency,
    String series,
    List<String> seriesList,
    @Nullable DocumentId corrects,
    NamespaceCommand.@Nullable PutNamespace creation) {

  /** The maximum number of IDs per request. */
  public static final int COUNT_MAX = 10_000;

  public IssueRequest {
    if (count < 1 || count > COUNT_MAX) {
      throw new IllegalArgumentException(
          "count %d is not within 1..%d".formatted(count, COUNT_MAX));
    }
  }

  /** Creates a request for a namespace that exists. */
  public IssueRequest(
      RequestContext context,
      Source source,
      int count,
      @Nullable DocumentDate date,
      @Nullable Idempotency idempotency,
      String series,
      @Nullable DocumentId corrects) {
    this(context, source, count, date, idempotency, series, List.of(), corrects, null);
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

  /** Returns a request that fails with {@code PRECONDITION_FAILED} unless its counter is new. */
  public static IssueRequest creating(
      RequestContext context, NamespaceCommand.PutNamespace put, int count) {
    return new IssueRequest(
        context,
        new Source.OfNamespace(put.namespace()),
        count,
        null,
        null,
        "",
        List.of(),
        null,
        put);
  }

  /** Returns a request for this many IDs of each of a namespace's unprinted series. */
  public static IssueRequest ofSeries(
      RequestContext context, NamespaceName namespace, List<String> series, int countEach) {
    return new IssueRequest(
        context,
        new Source.OfNamespace(namespace),
        series.size() * countEach,
        null,
        null,
        "",
        List.copyOf(series),
        null,
        null);
  }

  /** Returns a copy with the given idempotency key or ref. */
  public IssueRequest withIdempotency(@Nullable Idempotency name) {
    return new IssueRequest(
        context, source, count, date, name, series, seriesList, corrects, creation);
  }

  /** Returns a copy that corrects the given document. */
  public IssueRequest correcting(DocumentId target) {
    return new IssueRequest(
        context, source, count, date, idempotency, series, seriesList, target, creation);
  }

  /** Returns a copy with another context. */
  public IssueRequest withContext(RequestContext other) {
    return new IssueRequest(
        other, source, count, date, idempotency, series, seriesList, corrects, creation);
  }

  /**
   * Returns whether the request has no date, series, idempotency key, ref or document to correct.
   */
  public boolean isPlain() {
    return date == null
        && idempotency == null
        && series.isEmpty()
        && seriesList.isEmpty()
        && corrects == null;
  }

  /** Returns the tenant that the request acts in. */
  public TenantId tenant() {
    return context.tenant();
  }

  /** Returns a copy with the authenticated caller. */
  public IssueRequest by(Caller caller) {
    return withContext(context.by(caller));
  }

  /** Returns a copy that may wait. */
  public IssueRequest in(RunningRequest running) {
    return withContext(context.in(running));
  }

  /** Records what the request waits for from now on. */
  public void waitFor(Wait wait) {
    context.progress().waitFor(wait);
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
