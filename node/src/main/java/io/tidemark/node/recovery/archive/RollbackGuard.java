package io.tidemark.node.recovery.archive;

import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.node.log.ArchiveOutage;
import io.tidemark.node.log.Submission;
import io.tidemark.node.recovery.archive.HistoryStatus.Doubt;
import io.tidemark.node.support.failure.Causes;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a leader from granting anything before it has compared its history with the archive. If all
 * disks were rolled back, no member can notice that.
 *
 * <ol>
 *   <li>A process doesn't wait if another leader has already served it.
 *   <li>Outside {@code sync}, the wait for the store is bounded. The comparison goes on afterwards.
 *   <li>A conflict blocks all grants, whatever the mode. It counts only for its term, because a
 *       deposed leader doesn't know its successor's segments.
 * </ol>
 *
 * <p>Thread-safe. Never blocks.
 */
public final class RollbackGuard {
  private static final Logger LOG = LoggerFactory.getLogger(RollbackGuard.class);

  static final long WAIT_MILLIS_MAX = 30_000;
  static final long RETRY_MILLIS = 1_000;

  /** A shorter wait is part of an ordinary start, and is not reported. */
  static final long REPORT_MILLIS = 10_000;

  private static final String UNREAD_ADVICE =
      "Repair the store or the node's archive settings. If the disks were rolled back, stop the"
          + " cluster and restore it, because IDs would repeat";

  private static final Doubt REPLAYING =
      new Doubt(
          "the leader is still replaying the archive, to check the bound of the restore",
          "Wait. It takes as long as 'tidemark archive verify'");

  /** Compares the applied state with the archive. */
  interface Comparison {
    /**
     * Returns why the cluster would repeat IDs, or null. Blocks.
     *
     * @param replaying called before work that is worth waiting for, however long it takes
     */
    @Nullable Doubt conflict(Runnable replaying) throws IOException;
  }

  private final ReplyGate gate;
  private final LongSupplier millis;

  private volatile boolean passed;
  private volatile boolean served;
  private boolean gaveUp;
  private boolean comparing;
  private boolean replaying;
  private boolean wasSync;
  private long term = -1;
  private long termBeganMillis;
  private long retryMillis;
  private @Nullable String failure;
  private @Nullable Doubt conflict;

  RollbackGuard(boolean hasArchive, ReplyGate gate, LongSupplier millis) {
    this.passed = !hasArchive;
    this.gate = gate;
    this.millis = millis;
  }

  /** Returns why an entry that isn't exempt must not be appended now, or null if it may be. */
  public Submission.@Nullable Refused refusal() {
    String reason = passed ? null : reasonToRefuse();
    return reason == null ? null : new Submission.Refused(ArchiveOutage.marked(reason));
  }

  private synchronized @Nullable String reasonToRefuse() {
    if (conflict != null) {
      return conflict.text();
    }
    if (served || gaveUp) {
      return null;
    }
    return failure == null
        ? "the leader has just started, and is comparing its history with the archive"
        : unread().text();
  }

  /** Notes the reply to one of this node's own entries, and passes it on. */
  public CompletableFuture<Submission> watch(Entry entry, CompletableFuture<Submission> reply) {
    if (passed
        || served
        || entry.envelopes().stream().map(Envelope::command).allMatch(ArchiveRules::isExempt)) {
      return reply;
    }
    return reply.whenComplete((submission, _) -> {
      if (submission instanceof Submission.Committed) {
        served = true;
      }
    });
  }

  /** Returns what an operator must know about this leader, or null. */
  synchronized @Nullable Doubt doubt() {
    if (passed || term < 0) {
      return null;
    }
    boolean delayed = failure != null || millis.getAsLong() - termBeganMillis >= REPORT_MILLIS;
    if (conflict == null && (gaveUp || (!served && delayed))) {
      return replaying ? REPLAYING : unread();
    }
    return conflict;
  }

  private Doubt unread() {
    return new Doubt(
        "the leader %s, and has not compared its history with the archive since it started: %s"
            .formatted(
                gaveUp ? "serves" : "waits",
                Objects.requireNonNullElse(failure, "the store has not responded")),
        gate.isGated()
            ? Doubt.withCommand(
                UNREAD_ADVICE + ". Only if they were not, you can give up exact restores",
                "archive set-mode async --force")
            : UNREAD_ADVICE);
  }

  /**
   * Starts a comparison if one is due. Called at short intervals.
   *
   * @param leading the term in which this node is a ready leader, or -1
   */
  synchronized void poll(long leading, Comparison comparison, Executor executor) {
    long now = millis.getAsLong();
    if (leading != term) {
      // A conflict is only found again if the leader waits for the comparison.
      if (conflict != null) {
        served = false;
        gaveUp = false;
      }
      term = leading;
      conflict = null;
      retryMillis = now;
      termBeganMillis = now;
      wasSync = gate.isGated();
    }
    if (passed || leading < 0 || conflict != null) {
      return;
    }
    // Leaving sync took force, so an operator has decided not to wait for a store that fails.
    boolean over = now - termBeganMillis >= WAIT_MILLIS_MAX || (wasSync && failure != null);
    if (over && !served && !gaveUp && !replaying && !gate.isGated()) {
      gaveUp = true;
      LOG.warn("{}", unread().text());
    }
    if (!comparing && now >= retryMillis) {
      comparing = true;
      executor.execute(() -> compare(leading, comparison));
    }
  }

  private void compare(long inTerm, Comparison comparison) {
    try {
      finish(inTerm, comparison.conflict(this::beginReplay), null);
    } catch (IOException | RuntimeException e) {
      finish(inTerm, null, Causes.message(e));
    }
  }

  private synchronized void beginReplay() {
    replaying = true;
  }

  private synchronized void finish(long inTerm, @Nullable Doubt found, @Nullable String error) {
    comparing = false;
    replaying = false;
    if (inTerm == term) {
      failure = error;
      conflict = found;
      passed = found == null && error == null;
      retryMillis = millis.getAsLong() + RETRY_MILLIS;
      if (found != null) {
        LOG.error("this leader grants nothing: {}", found.text());
      }
    }
  }
}
