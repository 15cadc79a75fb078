package io.tidemark.node.service;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The register of documents. Every method can block until the request deadline, so call it from a
 * virtual thread.
 */
public interface Documents {

  /** The maximum page size. */
  int PAGE_MAX = 1_000;

  /** Returns the document of a ref. */
  Result<Document> find(RequestContext context, NamespaceName namespace, String ref);

  /**
   * Returns one page of documents, in the order of issue. The work for a page is bounded, so a page
   * can be short, or empty, and still have a successor.
   *
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Page#nextPageToken}
   */
  Result<Page> list(
      RequestContext context,
      NamespaceName namespace,
      Filter filter,
      int limit,
      Optional<String> pageToken);

  /** Cancels the document of a ref. Repeating the request changes nothing. */
  Result<Document> cancel(
      RequestContext context, NamespaceName namespace, String ref, String reason);

  /**
   * Permanently erases the text of a document's ref. The document keeps its number, and a caller
   * that knows the ref can still look it up.
   */
  Result<Boolean> erase(RequestContext context, NamespaceName namespace, String ref);

  /** The state of a document. */
  enum State {
    ISSUED,
    CANCELLED
  }

  /**
   * Selects documents. A null field selects all.
   *
   * @param from the first document date, inclusive
   * @param to the last document date, inclusive
   */
  record Filter(
      @Nullable String period,
      @Nullable String series,
      @Nullable State state,
      @Nullable LocalDate from,
      @Nullable LocalDate to) {

    /** Selects every document. */
    public static final Filter ALL = new Filter(null, null, null, null, null);
  }

  /**
   * An ID with its owner and state. Text that doesn't apply is empty.
   *
   * @param value the sequence value; empty for other kinds of ID
   * @param ref the caller's name for the document
   * @param transaction the transaction that numbered the document
   * @param issued when the ID was assigned, in replicated time
   * @param by the principal that requested the ID
   */
  record Document(
      String id,
      OptionalLong value,
      String ref,
      String transaction,
      String series,
      String period,
      DocumentDate date,
      State state,
      Instant issued,
      String by) {}

  /**
   * One page of documents.
   *
   * @param nextPageToken empty on the last page
   */
  record Page(List<Document> documents, Optional<String> nextPageToken) {}
}
