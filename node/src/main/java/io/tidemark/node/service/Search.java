package io.tidemark.node.service;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.Decoding.Reading;
import io.tidemark.node.service.Transactions.TransactionStatus;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds out what a pasted text stands for. */
public interface Search {

  /** The most matches in a result. */
  int MATCHES_MAX = 50;

  /**
   * Looks a text up as an ID, a document's number, a ref, a transaction id and a request id. What
   * the caller may not read is treated as if it didn't exist. Can block until the request deadline.
   *
   * @param namespace the only namespace to look in; empty for all
   */
  Result<Found> find(RequestContext context, String text, Optional<NamespaceName> namespace);

  /**
   * The result of a search.
   *
   * @param events the events of the matches, newest first
   * @param complete false if a limit ended the search early
   */
  record Found(List<Match> matches, List<Events.Event> events, boolean complete) {}

  /** One thing that the text stands for. */
  sealed interface Match {

    /** An ID that is not a document. Its namespace is null if the ID doesn't reveal it. */
    record OfId(@Nullable NamespaceName namespace, Reading reading) implements Match {}

    /**
     * A document. If the caller may only issue in its namespace, the document has no principal, and
     * the reading is null.
     */
    record OfDocument(
        NamespaceName namespace, Documents.Document document, @Nullable Reading reading)
        implements Match {}

    /** A transaction. */
    record OfTransaction(TransactionStatus transaction) implements Match {}

    /** A request that caused events. */
    record OfRequest(String id) implements Match {}
  }
}
