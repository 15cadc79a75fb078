package io.tidemark.node.service;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Instant;
import java.util.Optional;

/**
 * Looks up document numbers by ref. Every method can block until the request deadline, so call it
 * from a virtual thread.
 */
public interface Documents {

  /** Returns the number assigned to a document. */
  Result<Document> find(RequestContext context, NamespaceName namespace, String ref);

  /**
   * Permanently erases the text of a document's ref. The document keeps its number, and a caller
   * that knows the ref can still look it up.
   */
  Result<Boolean> erase(RequestContext context, NamespaceName namespace, String ref);

  /**
   * A document that has a number.
   *
   * @param ref the caller's name for the document
   * @param period the period of the number; empty if its line never resets
   * @param bound when the number was assigned, in replicated time
   */
  record Document(String ref, String id, long value, Optional<String> period, Instant bound) {}
}
