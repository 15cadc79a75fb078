package io.tidemark.node.service;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reports which numbers belong to no document, and why. */
public interface Gaps {

  /** The maximum page size. */
  int PAGE_MAX = 10_000;

  /**
   * Returns the gap report for a period. Can block until the request deadline, so call it from a
   * virtual thread.
   *
   * @param period the period's label; empty for the current period, or if the namespace never
   *     resets
   * @param series required if each series has its own counter. If they share one, it selects the
   *     gaps of that series and those that belong to no series; the totals are still the counter's
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Report#nextPageToken}
   */
  Result<Report> report(
      RequestContext context,
      NamespaceName namespace,
      Optional<String> period,
      Optional<String> series,
      int limit,
      Optional<String> pageToken);

  /**
   * One page of a gap report.
   *
   * @param period empty if the namespace never resets
   * @param values how many numbers were ever reserved or skipped
   * @param explained how many of them belong to no document, across all pages
   * @param external how many of them another system issued; they are not counted as explained
   * @param complete whether all other numbers belong to documents and the report is final: no
   *     transaction is open, the namespace is not on hold, and the period is over. Unless the
   *     namespace is {@code gapless}, this can't be known, because a node may have been killed
   *     while it held numbers
   * @param nextPageToken empty on the last page
   */
  record Report(
      Optional<String> period,
      long values,
      long explained,
      long external,
      boolean complete,
      List<Gap> gaps,
      Optional<String> nextPageToken) {

    /** Returns how many numbers belong to documents. */
    public long issued() {
      return values - explained - external;
    }
  }

  /**
   * A run of numbers that belong to no document.
   *
   * @param first the first number, formatted as an ID
   * @param last the last number, formatted as an ID
   * @param offset how many of the line's numbers come before the first
   * @param cause a keyword such as {@code voided}
   * @param reason the reason that the caller gave; may be empty
   * @param by the principal that caused the gap; empty for the cluster itself
   * @param transaction the transaction that had the numbers; empty if there was none
   */
  record Gap(
      String first,
      String last,
      long count,
      long offset,
      String cause,
      String reason,
      Instant time,
      String by,
      String transaction) {}
}
