package io.tidemark.node.log;

import io.tidemark.clock.Ticker;
import io.tidemark.core.command.Entry;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.request.Problem;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Extends the timeout of entries while the log is slow. With a fixed timeout, an overloaded cluster
 * would discard every reply as late, and the retries would keep it overloaded.
 *
 * <ol>
 *   <li>An entry may take twice as long as the latest one that ended, up to {@link
 *       Limit#CHANGE_MILLIS_MAX}. It always gets the time that its submitter asks for.
 *   <li>An entry without a reply extends the timeout only if this node applied other entries
 *       meanwhile. Otherwise the log has stalled or is out of reach, and a retry should come soon.
 *   <li>The first entry gets the longest timeout. It registers the process, often just after an
 *       election, when a slow voter has the most to write.
 * </ol>
 *
 * <p>Thread-safe; never blocks.
 */
public final class AdaptiveTimeoutLog implements LogWriter {

  private final LogWriter log;
  private final LongSupplier appliedIndex;
  private final long timeoutMillisMax;
  private final Ticker ticker;
  private volatile long extendedMillis;

  /**
   * Wraps the log that receives the entries.
   *
   * @param appliedIndex the latest log index that this node has applied; must not block
   */
  public AdaptiveTimeoutLog(
      LogWriter log, LongSupplier appliedIndex, NodeLimits limits, Ticker ticker) {
    this.log = log;
    this.appliedIndex = appliedIndex;
    this.timeoutMillisMax = limits.get(Limit.CHANGE_MILLIS_MAX);
    this.ticker = ticker;
    this.extendedMillis = timeoutMillisMax;
  }

  @Override
  public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
    long begunNanos = ticker.nanos();
    long begunIndex = appliedIndex.getAsLong();
    return log.submit(entry, Math.max(timeoutMillis, extendedMillis))
        .thenApply(submission -> {
          adapt(submission, begunNanos, begunIndex);
          return submission;
        });
  }

  @Override
  public boolean holdsReplies() {
    return log.holdsReplies();
  }

  private void adapt(Submission submission, long begunNanos, long begunIndex) {
    long tookMillis = TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - begunNanos);
    long doubledMillis = Math.min(2 * tookMillis, timeoutMillisMax);
    switch (submission) {
      case Submission.Committed _ -> extendedMillis = doubledMillis;
      case Submission.Unknown(String detail)
          when Undecided.codeOf(detail) != Problem.Code.ARCHIVE_UNAVAILABLE ->
          extendedMillis = appliedIndex.getAsLong() > begunIndex ? doubledMillis : 0;
      // A refusal, or a wait for the archive, says nothing about the speed of the log.
      case Submission.Unknown _, Submission.Refused _ -> {}
    }
  }
}
