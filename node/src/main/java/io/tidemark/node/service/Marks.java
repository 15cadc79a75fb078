package io.tidemark.node.service;

import io.tidemark.core.registry.RegistryCommand;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Moves the high-water marks of sequences, and ends the holds of a restore. Every method can block
 * until the request deadline.
 */
public interface Marks {

  /** The maximum page size. */
  int PAGE_MAX = 1_000;

  /** How many IDs a request to resume may name. */
  int RESUME_IDS_MAX = RegistryCommand.Resume.MARKS_MAX;

  /**
   * Raises a high-water mark.
   *
   * @param key the idempotency key; null if there is none
   */
  Result<Raised> raise(
      RequestContext context, NamespaceName name, Raise raise, @Nullable String key);

  /** Raises a high-water mark without a series, a reason or an idempotency key. */
  default Result<Raised> raise(
      RequestContext context, NamespaceName name, Optional<String> period, long to) {
    return raise(context, name, new Raise(period, "", to, ""), null);
  }

  /**
   * Continues one line after the last ID that another system issued. Repeatable.
   *
   * @param reason shown in the gap report; may be empty
   */
  Result<Moved> continueAfter(RequestContext context, NamespaceName name, String id, String reason);

  /**
   * Returns whether a namespace is held, and where its lines end.
   *
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Hold#nextPageToken}
   */
  Result<Hold> hold(
      RequestContext context, NamespaceName name, int limit, Optional<String> pageToken);

  /**
   * Ends a hold.
   *
   * @param after the last IDs that were handed out, at most one per line. Other lines continue at
   *     their marks
   * @param dryRun whether to only check the request
   * @return the lines of those IDs
   */
  Result<List<LineEnd>> resume(
      RequestContext context, NamespaceName name, List<String> after, boolean dryRun);

  /**
   * A request to raise a mark.
   *
   * @param period the label of the line; empty for a namespace that never resets
   * @param series empty unless each series has its own counter
   * @param reason shown in the gap report; may be empty
   */
  record Raise(Optional<String> period, String series, long to, String reason) {}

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

  /**
   * Where a line ends.
   *
   * @param series null unless each series has its own counter
   * @param period null for a namespace that never resets
   * @param lastId the ID of the value before the mark; null if the mark is at the start
   */
  record LineEnd(
      @Nullable String series,
      @Nullable String period,
      @Nullable String lastId,
      long highWaterMark) {}

  /**
   * A line whose mark was moved.
   *
   * @param from the previous mark
   */
  record Moved(long from, LineEnd line) {}

  /**
   * The state of a hold.
   *
   * @param lines one page of the lines; empty if the namespace is not held
   * @param nextPageToken empty on the last page
   */
  record Hold(boolean held, List<LineEnd> lines, Optional<String> nextPageToken) {}
}
