package io.tidemark.node.service;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Moves the high-water marks of sequences. Every method can block until the request deadline. */
public interface Marks {

  /**
   * Raises a high-water mark.
   *
   * @param period the label of the line; empty for a namespace that never resets
   * @param key the idempotency key; null if there is none
   */
  Result<Raised> raise(
      RequestContext context,
      NamespaceName name,
      Optional<String> period,
      long to,
      @Nullable String key);

  /** Raises a high-water mark without an idempotency key. */
  default Result<Raised> raise(
      RequestContext context, NamespaceName name, Optional<String> period, long to) {
    return raise(context, name, period, to, null);
  }

  /**
   * A high-water mark that was raised.
   *
   * @param replayed whether the request was a replay and changed nothing
   */
  record Raised(long from, long to, boolean replayed) {

    /** Creates the result of a request that is not a replay. */
    public Raised(long from, long to) {
      this(from, to, false);
    }
  }
}
